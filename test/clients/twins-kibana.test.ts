/** What docs/store/eight-queries.md says about Kibana, if the sample plan and somebody's own have the same IDs. */
import { expect, test } from 'bun:test';
import sample from '../../examples/plan.json' with { type: 'json' };
import seedQueries from '../../examples/seed-queries.json' with { type: 'json' };
import { connect } from '../../packages/planbase-client/index.ts';
import { readEnd } from '../support/command.ts';
import { api, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';

// Other tests store the sample plan itself, so this one gives it new IDs.
const prefix = unique();
const withNewIds = (value) => JSON.stringify(value).replaceAll(/(?<=")(?=\w+-50\d")/g, prefix);
/** The third query names no ID. */
const byId = seedQueries.toSpliced(2, 1);

async function store(org: string) {
  const { plans } = connect({ url: api, auth: await token({ org }), headers: { prefer: 'wait=30' } });
  const plan = JSON.parse(withNewIds(sample).replaceAll(sample._org, org));
  const stored = await plans.create(plan);
  return () => plans.delete(plan.objectId, stored);
}

/** Sends the queries to Elasticsearch, and returns the organization of each hit. */
async function findOwners(edit = (text) => text) {
  const text = byId.map(
    ({ body }) => `GET planbase-plans/_search\n${edit(withNewIds({ ...body, _source: ['_org'] }))}\n`,
  );
  const command = [process.execPath, 'cli/main.ts', 'console', '-', '--direct', '--json'];
  const { output } = await readEnd(
    Bun.spawn(command, { stdio: [Buffer.from(text.join('\n')), 'pipe', 'pipe'] }),
  );
  return Array.from(output.matchAll(/"_org": ?"(.+?)"/g), ([, org]) => org).sort();
}

const allHitsOf = (...orgs) =>
  orgs.flatMap((org) => byId.flatMap(({ hits }) => Array(hits).fill(org))).sort();

test('_id finds the plan that was stored first, until both are deleted and the other is stored again', async () => {
  const [first, own] = [`${unique()}.example`, `${unique()}.example`];
  const [deleteFirst, deleteOwn] = [await store(first), await store(own)];
  expect(await findOwners()).toEqual(allHitsOf(first));
  expect(await findOwners((text) => text.replaceAll('"_id"', '"objectId"'))).toEqual(allHitsOf(first, own));
  await deleteFirst();
  expect(await findOwners()).toEqual([]);
  await deleteOwn();
  const deleteAgain = await store(own);
  expect(await findOwners()).toEqual(allHitsOf(own));
  await deleteAgain();
});
