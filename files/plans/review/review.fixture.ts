import { makePlan } from '../../../src/plan/rates/make.ts';
import { byAge, makeVariants } from '../../checks/variants.fixture.ts';
import { openJson } from '../json/open-json.ts';
import { openFiles } from '../layouts.ts';
import { MemoryStore } from '../store.fixture.ts';
import { reviewFiles } from './review.ts';

export const toId = (variant, number = 1) => `11111TX000000${number}-${variant}`;

/** The variants of a silver plan, as a table would have created them. */
export const makeSilver = (number, rate = 400) =>
  makeVariants(undefined, { number, org: 'a' }).map(({ objectId, planName, planCostShares, benefits }) => ({
    ...makePlan('a', {
      id: objectId.split(':')[1],
      planYear: 2026,
      planType: 'HMO',
      validFrom: '2026-01-01',
      texts: { planName, state: 'TX', metalLevel: 'Silver' },
      amounts: { deductible: planCostShares.deductible, outOfPocketLimit: planCostShares.outOfPocketLimit },
      otherTiers: [],
      documents: {},
      attributes: {},
      benefits: benefits.map(({ _org, objectId, objectType, ...benefit }) => benefit),
    }),
    ehbShare: 1,
    premiums: [{ ratingArea: 1, counties: ['48201'], prices: byAge(rate) }],
  }));

export const reason = 'Imported plans.txt';

export function openStore(plans = makeSilver(1)) {
  const store = new MemoryStore();
  for (const plan of plans) store.write(plan.objectId, plan);
  return store;
}

export async function review(store, text, { completes = [], ...rules } = {}) {
  const file = new File([text], 'plans.txt');
  const findFault = async (plan) => (plan.objectId ? undefined : { detail: 'It has no objectId.' });
  const findSupplies = async ({ objectId }) => ({
    stored: (await store.open().readCurrent(objectId))?.plan,
    org: 'a',
  });
  const files =
    typeof text !== 'string' ? text : ((await openFiles([file])) ?? openJson(file, findFault, findSupplies));
  return await reviewFiles(files, {
    org: 'a',
    scope: 'listed',
    isConfirmed: false,
    stored: store.open(),
    rules: { subject: 'me', overwrites: false, removesMissing: false, reason, ...rules },
    completes,
    onProgress() {},
  });
}

export const completes = [{ state: 'TX', planYear: 2026 }];
const objectIds = [1, 2].map((number) => `a:${toId('01', number)}:2026`);
export const benchmarkPlans = [{ kind: 'silver', counties: ['48201'], objectIds }];
export const openMarket = () => openStore([...makeSilver(1), ...makeSilver(2, 500)]);
