import { afterEach, beforeEach, expect } from 'bun:test';
import { startRebuild, untilEnded } from '../rebuild/rebuilds.ts';
import { readDefinition, send } from '../support/indices.ts';
import { testWithOwnNodes } from '../support/own-nodes.ts';
import { startPlanbase, waitMs } from '../support/own-planbase.ts';
import { control, until } from '../support/planbase.ts';

/** Not the node that the tests use. */
const node = 'es03';
const planbase = await startPlanbase();
const plans = await planbase.createNew(10);

beforeEach(async () => {
  await planbase.expectProjected(plans);
  await planbase.roles['search-consumer'].stop();
});
afterEach(() => control.start(node));

/** Moves an index that has no copies to the node, and stops the node. */
async function lose(index: string): Promise<void> {
  await send('PUT', `/${index}/_settings`, {
    'index.number_of_replicas': 0,
    'index.routing.allocation.require._name': node,
  });
  await until(`${index} is on ${node}`, waitMs, async () => {
    const shards = (await send('GET', `/_cat/shards/${index}?format=json`)) as { node: string }[];
    return shards.every((shard) => shard.node === node);
  });
  await control.stop(node);
}

testWithOwnNodes('a rebuild begins again if a node with a part of the new index is lost', async () => {
  const rebuild = await startRebuild(planbase);
  await planbase.launch('search-consumer', { FAILPOINT: 'kill after rebuild.begin' }).exited;
  await lose(rebuild.generation);
  await planbase.replace('search-consumer');
  const lost = await untilEnded(planbase, rebuild);
  expect(lost).toMatchObject({
    outcome: 'failed',
    reason: expect.stringContaining('another rebuild is starting'),
  });
  await until('the next rebuild has finished', waitMs, async () => {
    const { rebuild: next } = await planbase.pipeline();
    return next === undefined && (await planbase.index()) > rebuild.generation;
  });
});

testWithOwnNodes('a live index that has no copies yet is replaced if its node is lost', async () => {
  const live = await planbase.index();
  const { _meta: label } = (await readDefinition(live)).mappings;
  await send('PUT', `/${live}/_mapping`, { _meta: { ...label, isFilling: true } });
  await lose(live);
  await planbase.replace('search-consumer');
  await until('there is another index', waitMs, async () => (await planbase.index()) !== live);
  await planbase.expectProjected(plans);
});
