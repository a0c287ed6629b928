import { expect, test } from 'bun:test';
import fixture from '../../../examples/plan.json' with { type: 'json' };
import { makeFolder } from '../../../test/support/at-end.ts';
import { qualify } from '../../keys.ts';
import { writeManifest, writeRecords } from './folder.ts';
import { findUnknown } from './unknown-records.ts';

const folder = makeFolder();

async function check(records, { file = 'store-1.jsonl.gz', ...more } = {}) {
  const files = [await writeRecords(folder, file, [records])];
  const of = { store: 's', prefix: 'p', born: '1', position: 2, at: '2026-01-02T03:04:05Z', files, ...more };
  return findUnknown(folder, await writeManifest(folder, of), new AbortController().signal);
}

const stored = { plan: 'p', revision: 7, org: 'o', actor: 'a', at: 1, trace: '' };
const revision = (more) => ({
  ...stored,
  previous: 0,
  operation: 'create',
  body: JSON.stringify({ ...fixture, ...more }),
});
const change = (more) => ({ kind: 'change', ...revision(), ...more });
const plan = (more) => ({ kind: 'plan', ...stored, body: revision(more).body });
const market = (part, list) => ({
  kind: 'market',
  org: 'o',
  field: `TX:2026:${part}`,
  value: JSON.stringify(list),
});
const drugs = (field, value) => ({ kind: 'drugs', org: 'o', field, value: JSON.stringify(value) });
const lists = { date: '2026-01-01', rxcuiSteps: [], terms: [], lists: [] };
const fields = ['id', 'search', 'p', '7', '{}', '{}'];

test('all known records are accepted, also a plan that a write would refuse', async () => {
  const unknown = await check([
    plan({ planType: 'with a \u0007' }),
    change({ statedByClient: { onBehalfOf: 'b', reason: 'c' } }),
    change({ operation: 'delete', body: undefined }),
    { kind: 'key', name: 'n', value: '{}' },
    { kind: 'letter', fields },
    market('crosswalk', [{ from: 'a', to: 'b' }]),
    drugs('TX:2026:11111', lists),
    drugs('names', { items: [] }),
  ]);
  expect(unknown).toBeUndefined();
});

test.each([
  ['a record of the kind formulary', { kind: 'formulary' }],
  ['the property lock of a record of the kind plan', { ...plan(), lock: 1 }],
  ['the property ticket of revision 7 of the plan p', change({ statedByClient: { ticket: 't' } })],
  ['the operation split in revision 7', change({ operation: 'split' })],
  ['an extra field of a dead letter', { kind: 'letter', fields: [...fields, 'more'] }],
  ['/stars in revision 7 of the plan p', plan({ stars: 4 })],
  ['/premiums/0/perPet in revision 7', plan({ premiums: [{ ratingArea: 1, perPet: 9 }] })],
  ['/planCostShares in revision 7', plan({ planCostShares: { tiers: [] } })],
  ['/offeredTo in revision 7', plan({ offeredTo: 'pets' })],
  ['/carriers in the market TX 2026 of o', market('carriers', ['a'])],
  ['/stars in the drug data TX:2026:11111 of o', drugs('TX:2026:11111', { ...lists, stars: 4 })],
  ['the drug data prices of o', drugs('prices', {})],
  ['/crosswalk/0/since in the market TX 2026 of o', market('crosswalk', [{ from: 'a', since: 1 }])],
])('%s is reported as unknown in a backup', async (unknown, record) => {
  expect(await check([plan(), record])).toStartWith(unknown);
});

test('a plan with a qualified key is named by its ID', async () => {
  const record = plan({ rank: 4 });
  const unknown = await check([record]);
  expect(unknown).toStartWith('/rank in revision 7 of the plan p');
  expect(await check([{ ...record, plan: qualify('p', 'a.example') }])).toBe(unknown);
});

test('a new property of the manifest and a new kind of file are reported as unknown', async () => {
  expect(await check([], { cipher: 'x' })).toBe('the property cipher of the manifest');
  expect(await check([], { file: 'quotes-1.jsonl.gz' })).toBe('the file quotes-1.jsonl.gz');
});

test('the history may have plans of a newer version, but no new properties of revisions', async () => {
  const history = { file: 'history-7.jsonl.gz' };
  expect(await check([revision({ stars: 4 })], history)).toBeUndefined();
  expect(await check([{ ...revision(), ticket: 1 }], history)).toStartWith('the property ticket');
});
