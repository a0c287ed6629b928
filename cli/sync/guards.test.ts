import { expect, test } from 'bun:test';
import { checkSize, listDeleted } from './guards.ts';

const makePlans = (length, values = {}) =>
  Array.from({ length }, (_, at) => ({ objectId: `${at}`, ...values }));
const check = (size, limits = {}) => [
  ...checkSize({ stored: 40, changed: 0, deleted: [], filed: makePlans(1), ...size }, limits),
];

test.each([
  [3, 1, 5],
  [40, 4, 10],
  [3_000, 100, 750],
  [20_000, 100, 5_000],
])('of %d plans, %d may be deleted and %d may change', (stored, deleted, changed) => {
  expect(check({ stored, changed, deleted: makePlans(deleted) })).toEqual([]);
  const larger = { stored, changed: changed + 1, deleted: makePlans(deleted + 1) };
  expect(check(larger)).toEqual([
    expect.stringContaining(`add --max-change ${changed + 1}.`),
    expect.stringContaining(`add --max-delete ${deleted + 1}.`),
  ]);
  expect(check(larger, { maxChange: changed + 1, maxDelete: deleted + 1 })).toEqual([]);
});

test.each(['state', 'issuer'])('the last plan of a %s is deleted only on request', (name) => {
  const size = { deleted: makePlans(1, { [name]: 'OK' }), filed: makePlans(1, { [name]: 'TX' }) };
  expect(check(size)).toEqual(['The file has no plans left for OK. If that is right, add --max-delete 1.']);
  expect(check(size, { maxDelete: 1 })).toEqual([]);
  expect(check({ ...size, filed: size.deleted })).toEqual([]);
});

test('no limit lets a file without plans pass', () => {
  expect(check({ filed: [] }, { maxDelete: 99, maxChange: 99 })).toEqual(['The file has no plans.']);
});

test("only the plans of years before the file's first one stay", () => {
  const absent = [2026, 2027, 2029, undefined].map((planYear) => ({ objectId: '', planYear }));
  expect(listDeleted(absent, [{ planYear: 2028 }, { planYear: 2027 }])).toEqual(absent.slice(1));
  expect(listDeleted(absent, [{}])).toEqual(absent);
});
