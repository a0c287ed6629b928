import { expect, test } from 'bun:test';
import { brief } from '../../../test/support/brief.ts';
import { toConditionalLine } from './brief-line.ts';
import { completeLine } from './read-line.ts';

const terms = { org: 'a.example', maxBytes: 10_000, tidy: (plan) => plan };
const toLine = (more, base?) => ({ plan: 'gold', org: '', base, input: JSON.stringify(brief('gold', more)) });
const creationDate = '2020-02-02';
const stored = {
  revision: '7',
  body: completeLine(toLine({ creationDate }), undefined, terms).document.body,
};
const changed = { planName: 'New' };

test.each([
  ['creates a missing plan', toLine({}), undefined, 'replace', '0', false],
  ['replaces only the revision that it has read', toLine(changed), stored, 'replace', '7', true],
  ['confirms an equal plan', toLine({}), stored, 'keep', '7', true],
  ['confirms an equal plan, even at a later revision', toLine({}, '6'), stored, 'replace', '7', true],
  ['takes nothing from a plan that is kept', toLine(changed), stored, 'keep', '0', false],
  ['takes nothing from another revision than it names', toLine(changed, '6'), stored, 'replace', '6', false],
])('a brief line %s', (_, line, found, existing, base, hasStoredDate) => {
  const { document } = toConditionalLine(line, found, existing, terms);
  expect({ base: document.base, hasStoredDate: document.body.includes(creationDate) }).toEqual({
    base,
    hasStoredDate,
  });
});
