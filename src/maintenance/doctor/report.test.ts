import { expect, test } from 'bun:test';
import { toReport } from './report.ts';

const note = { part: 'issuer', note: 'The token is accepted.' } as const;
const finding = { part: 'redis', problem: 'Redis is too old.', fix: 'Install a newer one.' } as const;

test('notes stand apart from findings, and are not counted', () => {
  expect(toReport([finding, note]).join('\n')).toBe(`For your information
--------------------
issuer: The token is accepted.

Needs action
------------
redis: Redis is too old.
    Install a newer one.

Findings: 1.`);
});

test('every line of a fix is indented', () => {
  expect(toReport([{ ...finding, fix: 'one\ntwo' }])).toContain(
    'redis: Redis is too old.\n    one\n    two\n',
  );
});

test('a report has no heading without a paragraph below it', () => {
  expect(toReport([])).toEqual(['Nothing needs action.']);
  expect(toReport([note])).not.toContain('Needs action');
});
