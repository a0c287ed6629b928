/** The index that you would make without Planbase: one document for each plan, in which lists of objects are nested. */
import type { estypes } from '@elastic/elasticsearch';
import { openSearch } from '../../../src/es/client.ts';
import { properties } from '../../../src/es/generated/mapping.ts';
import { tree } from '../../../src/es/generated/tree.ts';
import { type PartValue, partsByRelation } from '../../../src/es/parts.ts';
import type { TreeNode } from '../../../src/plan/document/tree.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { Place } from '../bench.ts';

const index = 'plain';
const timeoutMs = 120_000;
/** These settings match the ones in `openOwnIndex`. */
const settings = { number_of_shards: 1, number_of_replicas: 0, refresh_interval: '-1' };

/** Creates an empty index that can search the same values of these plans as Planbase can. */
export async function openPlainIndex({ elasticsearchUrl, started }: Place, allPlans: readonly Plan[]) {
  const search = openSearch([elasticsearchUrl], timeoutMs);
  started.defer(() => search.close());
  const mappings = { dynamic: false, properties: toProperties(tree, allPlans) };
  await search.indices.create({ index, settings, mappings });
  return {
    search,
    index,
    /** Returns when searches find the plans. */
    async write(plans: readonly Plan[]) {
      const operations = plans.flatMap((plan) => [{ index: { _id: plan.objectId } }, plan]);
      const { items } = await search.bulk({ index, operations, refresh: true });
      const failed = items.find((item) => item.index?.error !== undefined);
      if (failed !== undefined)
        throw new Error(`The plain index has rejected a plan: ${Bun.inspect(failed)}`);
    },
  };
}

type Properties = Record<string, estypes.MappingProperty>;

function toProperties({ relation, fields, children }: TreeNode, objects: readonly object[]): Properties {
  const { values = [], lists = [], maps = [] } = partsByRelation.get(relation) ?? {};
  const collect = (property: string): object[] => objects.flatMap((each) => Object(each)[property] ?? []);
  return Object.fromEntries([
    ...Object.entries(properties).filter(([field]) => fields.includes(field)),
    ...Object.entries(toValueProperties(values)),
    ...lists.map((list) => [list.property, { type: 'nested', properties: toValueProperties(list.values) }]),
    ...maps.map((property) => [property, { properties: toMapProperties(collect(property)) }]),
    ...children.map(({ property, list, node }) => [
      property,
      { type: list ? 'nested' : 'object', properties: toProperties(node, collect(property)) },
    ]),
  ]);
}

const toValueProperties = (values: readonly PartValue[]): Properties =>
  Object.fromEntries(
    values.filter(({ type }) => type !== 'object').map(({ steps, type }) => [steps.join('.'), { type }]),
  );

/** Gives each name in maps such as `custom` a field in advance, because a dynamic mapping would add to the measured CPU. */
const toMapProperties = (maps: readonly object[]): Properties =>
  Object.fromEntries(maps.flatMap(Object.keys).map((name) => [name, { type: 'keyword' }]));
