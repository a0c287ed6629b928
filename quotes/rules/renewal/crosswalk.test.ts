import { expect, test } from 'bun:test';
import { findSuccessor, toCrosswalk } from './crosswalk.ts';

const crosswalk = toCrosswalk([
  { from: 'A', to: 'state' },
  { from: 'A', to: 'county', counties: ['48201', '48339'] },
  { from: 'A', to: 'zip', counties: ['48339'], zipCodes: ['77301'] },
  { from: 'A', counties: ['48113'] },
  { from: 'B', to: 'county', counties: ['48339'], zipCodes: ['77301', '77304'] },
  { from: 'C', counties: ['48201'] },
  { from: 'C', to: 'rescue', counties: ['48201'] },
  { from: 'F', to: 'F', counties: ['48339'], zipCodes: ['77301'] },
  { from: 'D', to: 'one' },
  { from: 'D', to: 'another' },
]);

test.each([
  ['a row for the state', 'A', '48001', undefined, 'state'],
  ['a county before its state', 'A', '48201', undefined, 'county'],
  ['a ZIP code before its county', 'A', '48339', '77301', 'zip'],
  ['the rest of that county', 'A', '48339', '77380', 'county'],
  ['a divided county', 'A', '48339', undefined, 'needs-zip-code'],
  ['a county with rows for only some ZIP codes', 'B', '48339', undefined, 'needs-zip-code'],
  ['a county whose ZIP codes agree', 'F', '48339', undefined, 'F'],
  ['a row without a successor', 'A', '48113', undefined, 'ended'],
  ['a successor before a row without one', 'C', '48201', undefined, 'rescue'],
  ['rows that disagree', 'D', '48201', undefined, 'ambiguous'],
  ['the same id without a row for the place', 'B', '48201', undefined, 'B'],
  ['the same id without any row', 'E', '48201', undefined, 'E'],
])("the crosswalk finds a plan's successor: %s", (_, planId, county, zipCode, expected) => {
  const successor = findSuccessor(crosswalk, planId, { county, zipCode });
  expect(successor.planId ?? successor.kind).toBe(expected);
});
