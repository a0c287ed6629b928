import { afterAll, expect } from 'bun:test';
import { type SearchResult, searchWith } from '../search/world.ts';
import { send } from '../support/indices.ts';
import { testWithOwnNodes } from '../support/own-nodes.ts';
import { control, elasticsearch, token, until } from '../support/planbase.ts';

const bearer = await token();
const [index = ''] = Object.keys((await send('GET', '/_alias/planbase-plans')) as object);
let node: string | undefined;

afterAll(async () => {
  if (node !== undefined) await control.start(node);
  await send('PUT', `/${index}/_settings`, { 'index.number_of_replicas': 1 });
  await until('all shards have their copies', 60_000, async () => {
    const health = await fetch(`${elasticsearch}/_cluster/health/${index}`);
    return ((await health.json()) as { status: string }).status === 'green';
  });
});

testWithOwnNodes('a missing shard makes the result partial', async () => {
  await send('PUT', `/${index}/_settings`, { 'index.number_of_replicas': 0 });
  // Elasticsearch may move shards now. A moving shard has two nodes.
  await send(
    'GET',
    '/_cluster/health?wait_for_events=languid&wait_for_no_relocating_shards=true&timeout=60s',
  );
  const shards = (await send('GET', `/_cat/shards/${index}?format=json`)) as { node: string }[];
  node = shards.find((shard) => shard.node !== 'es01')?.node;
  await control.stop(node ?? '');
  let result: Partial<SearchResult> = {};
  await until('a search is partial', 60_000, async () => {
    result = (await (await searchWith(bearer, { size: 1 })).json()) as SearchResult;
    return result.partial === true;
  });
  expect(result.reasons?.join()).toContain('shard');
});
