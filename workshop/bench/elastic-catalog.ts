/** Loads identical plans into Planbase stores and a plain index, where each is one document with nested benefits. */
import { join } from 'node:path';
import { addCopies, defaultCopies } from '../../src/es/copies.ts';
import { properties } from '../../src/es/generated/mapping.ts';
import { tree } from '../../src/es/generated/tree.ts';
import { inGroups } from '../../src/lib/groups.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { createLogger } from '../../src/lib/log.ts';
import { toPrice } from '../../src/plan/care/cost-sharing.ts';
import { listNodes } from '../../src/plan/document/tree.ts';
import type { Plan } from '../../src/plan/types.ts';
import type { Place } from './bench.ts';
import { federal } from './federal-market.ts';
import { openOwnIndex, storeId, untilMerged } from './harness/own-index.ts';
import { listNamedPlans, org } from './named-plans.ts';

export const plainIndex = 'plain';

const plansPerBulk = 100;
const deadlineMs = 60_000;

/** The plain index maps only what the searches read, so that it fills quickly. */
const { planName, planType, issuer, metalLevel, deductible, code, copay } = properties;
const mappings = {
  dynamic: false,
  properties: {
    planName,
    planType,
    issuer,
    metalLevel,
    planCostShares: { properties: { deductible } },
    benefits: { type: 'nested', properties: { code, copay } },
    custom: {
      properties: {
        isFeatured: { type: 'boolean' },
        commission: { type: 'double' },
        starRating: { type: 'double' },
        region: { type: 'keyword' },
      },
    },
  },
} as const;

const makeCustom = (number: number) => ({
  isFeatured: number % 2 === 0,
  commission: number % 101,
  starRating: 1 + (number % 9) / 2,
  region: `Region ${number % 7}`,
  reviewedAt: new Date(Date.UTC(federal.planYear, 0, 1, number)).toISOString(),
});

/** Real rates have a price for children, and one for each age from 15 to 64. */
const ratedAges = [0, ...Array.from({ length: 50 }, (_, at) => 15 + at)];

/** Adds what makes a real plan large, although no search reads it: its prices in words, and its rates by age. */
function toRealSize({ benefits = [], premiums = [], ...plan }: Plan, number: number): Plan {
  // Any amounts with cents will do.
  const toPremium = (age: number) => (30_000 + number + 1_237 * age) / 100;
  const prices = Object.fromEntries(ratedAges.map((age) => [age, toPremium(age)]));
  return {
    ...plan,
    benefits: benefits.map((benefit) => ({ ...benefit, text: toPrice(benefit) })),
    premiums: premiums.map((premium) => ({ ...premium, prices })),
  };
}

/** Returns a function for each plan that makes it. */
const listPlans = () =>
  listNamedPlans().map((make, number) => () => ({
    ...toRealSize(make(federal.benefits), number),
    custom: makeCustom(number),
  }));

/**
 * Creates the plain index and each side's store. Returns a function that fills them up to a number of plans, with one
 * replica each.
 */
export async function openCatalog(own: Place, other?: Place): Promise<(size: number) => Promise<void>> {
  const ownStore = await openOwnStore(own);
  const stores = [ownStore, ...(other ? [await openOwnStore(other)] : [])];
  const { search } = ownStore;
  await search.indices.create({ index: plainIndex, mappings });
  const all = [...stores.map(({ index }) => index), plainIndex];

  async function add(plans: readonly Plan[]): Promise<void> {
    for (const store of stores) await store.add(plans);
    const operations = plans.flatMap((plan) => [{ index: { _id: plan.objectId } }, plan]);
    const { errors } = await search.bulk({ index: plainIndex, operations, refresh: true });
    if (errors) throw new Error('The plain index has rejected a plan.');
  }

  let filled = 0;
  return async (size) => {
    // On the same two nodes, all sides run the code that Java has compiled there.
    const settings = { number_of_replicas: 0, 'routing.allocation.exclude._name': 'es03' };
    await search.indices.putSettings({ index: all, settings });
    await search.cluster.health({
      wait_for_events: 'languid',
      wait_for_no_relocating_shards: true,
      timeout: '100s',
    });
    for (const bulks of inGroups(inGroups(listPlans().slice(filled, size), plansPerBulk), 3))
      await Promise.all(bulks.map((bulk) => add(bulk.map((make) => make()))));
    filled = size;
    await untilMerged(search, all);
    for (const each of all) while (!(await addCopies(search, each, defaultCopies))) await Bun.sleep(1_000);
    await search.indices.refresh({ index: all });
    for (const store of stores) await store.markSearchable();
  };
}

/** Creates a store and its index with the code of the place's checkout, to fill both directly. */
async function openOwnStore(place: Place) {
  const { root, names } = place;
  const load = (file: string) => import(join(root, 'src/store', file));
  const { commit }: typeof import('../../src/store/commit.ts') = await load('commit.ts');
  const { closeStore, openStore, untilReady }: typeof import('../../src/store/connection.ts') =
    await load('connection.ts');
  const { search, index, write } = await openOwnIndex(place, root, names.scope);
  const store = openStore(place.redisUrl, createLogger('bench', 'silent'), names);
  place.started.defer(() => closeStore(store));
  await untilReady(store.redis, deadlineMs);
  await store.redis.hset(names.state, { store: storeId, live: index });

  /** Stores a plan, and returns its revision. */
  async function create(plan: Plan): Promise<string> {
    const { objectId } = plan;
    const document = { org, objects: listNodes(tree, plan).map(({ id }) => id), body: canonical(plan) };
    const author = { caller: { org, all: false }, actor: 'bench', trace: '' };
    const answer = await commit(
      store,
      { operation: 'create', plan: objectId, ...author, ...document },
      deadlineMs,
    );
    if (answer.outcome !== 'committed') throw new Error(`${objectId} was not stored: ${answer.outcome}`);
    return answer.revision;
  }

  return {
    search,
    index,
    add: async (plans: readonly Plan[]) => write(plans, await Promise.all(plans.map(create))),
    /** No consumer runs here that would record that the plans are searchable. */
    markSearchable: () => store.redis.del(names.key('pending'), names.key(`pending:org:${org}`)),
  };
}
