/** A key's holder gets the answers of its twin: an organization that stores only what the key shows. */
import { expect, test } from 'bun:test';
import { makeRandom } from '../../../workshop/chaos/random.ts';
import { makeOrg } from '../../search/own-org.ts';
import { runCases } from '../../search/run-cases.ts';
import { unique } from '../../support/plans.ts';
import { createPlans } from '../../support/searchable.ts';
import { seed } from '../../support/seed.ts';
import { openElastic } from '../requests.ts';
import { openHolder } from './holder.ts';
import { makeRequest, makeWholePlan } from './random-requests.ts';

const isEverything = process.env['PLANBASE_TEST_EVERYTHING'] === '1';
const [rounds, requestsPerKey] = isEverything ? [4, 300] : [1, 60];
const random = makeRandom(seed);

const prefix = unique();
const plans = Array.from({ length: 16 }, (_, at) => makeWholePlan(random, `${prefix}-${at}`));
const ids = plans.map(({ objectId }) => objectId);

async function store(stored) {
  const { org, headers } = await makeOrg();
  const addOrg = (_, value) => (value?.objectType === undefined ? value : { ...value, _org: org });
  await createPlans(JSON.parse(JSON.stringify(stored), addOrg), headers);
  return { org, headers };
}

const owner = await store(plans);

const isActive = { term: { 'custom.status': 'Active' } };
const isFamily = { term: { 'custom.tiers.level': 'family' } };
/** Each filter, with the same rule as a function. */
const filters = [
  [isActive, (plan) => plan.custom.status === 'Active'],
  [
    {
      bool: {
        must_not: { nested: { path: 'benefits', query: { term: { 'benefits.custom.copay': 'low' } } } },
      },
    },
    (plan) => plan.benefits.every(({ custom }) => custom.copay !== 'low'),
  ],
  [
    { bool: { should: [{ nested: { path: 'custom.tiers', query: isFamily } }, { prefix: { state: 'O' } }] } },
    (plan) => plan.custom.tiers.some(({ level }) => level === 'family') || plan.state === 'OH',
  ],
  [
    {
      bool: {
        filter: { range: { creationDate: { lte: 'now+100y' } } },
        must_not: { ids: { values: [ids[0]] } },
      },
    },
    (plan) => plan.objectId !== ids[0],
  ],
];

const below = (path, ...names) => names.map((name) => `${path}.${name}`);
const ofPlans = [
  ...['planName', 'issuer', 'state', 'planYear', 'validFrom', 'ehbShare', 'offeredTo'],
  ...['attributes', 'documents', 'premiums', ...below('planCostShares', 'outOfPocketLimit', 'otherTiers')],
  ...below('custom', 'status', 'onlyInDrafts', 'pitch', 'signed', 'rating', 'tags', 'zip', 'mixed', 'copay'),
  ...below('custom', 'fee', 'rider', 'riders', 'tiers'),
];
const ofChildren = [
  ...below('benefits', 'code', 'copay', 'notes', 'limit', 'otherTiers'),
  ...below('benefits.custom', 'copay', 'mixed', 'tiers', 'vendors'),
  'linkedPlanServices.custom.mixed',
];
const required = {
  ofPlans: ['planType', 'creationDate', ...below('planCostShares', 'deductible', 'copay')],
  ofChildren: [...below('benefits', 'name', 'covered'), 'linkedPlanServices'],
};

/** Lists the fields of some keys. Each optional field is shown by at least one, and hidden by at least one. */
function listFieldChoices() {
  const split = (all) => {
    const shuffled = random.shuffled(all);
    return [shuffled.slice(0, all.length / 2), shuffled.slice(all.length / 2)];
  };
  const [[onePlan, otherPlan], [oneChild, otherChild]] = [split(ofPlans), split(ofChildren)];
  const always = [...required.ofPlans, ...required.ofChildren];
  return [
    [...always, ...onePlan, ...oneChild],
    [...always, ...otherPlan, ...otherChild],
    [...required.ofPlans, ...split(ofPlans)[0]],
    [...required.ofPlans, 'custom', 'planName', 'planCostShares', 'benefits', 'linkedPlanServices.custom'],
  ];
}

/** Returns what the fields show of a value at a path; undefined if they show nothing of it. */
function cut(value, fields, path = '') {
  if (fields.includes(path) && path.includes('custom')) return value;
  const isInside = (field) => `${path}.`.startsWith(`${field}.`) && !path.includes('custom');
  const isWhole = fields.some(isInside) || /(^|\.)object(Id|Type)$/.test(path);
  if (!isWhole && path !== '' && !fields.some((field) => field.startsWith(`${path}.`))) return undefined;
  if (typeof value !== 'object') return value;
  if (Array.isArray(value)) return value.map((item) => cut(item, fields, path));
  const members = Object.entries(value)
    .map(([name, member]) => [name, cut(member, fields, path === '' ? name : `${path}.${name}`)])
    .filter(([, member]) => member !== undefined);
  return members.length === 0 && !isWhole ? undefined : Object.fromEntries(members);
}

/** Adds what every plan must have, with values that differ from the real ones. */
function complete(plan) {
  const shares = (objectId, own) => ({
    objectId,
    objectType: 'membercostshare',
    deductible: 77,
    copay: 77,
    ...own,
  });
  return {
    planType: 'POS',
    creationDate: '1999-09-09',
    ...plan,
    planCostShares: shares(`${plan.objectId}/shares`, plan.planCostShares),
    ...(plan.benefits && {
      benefits: plan.benefits.map((each) => ({ name: 'Gold flu', covered: true, ...each })),
    }),
    linkedPlanServices: (plan.linkedPlanServices ?? []).map((each) => ({
      linkedService: { objectId: `${each.objectId}/service`, objectType: 'service', name: 'Dental review' },
      ...each,
      planserviceCostShares: shares(`${each.objectId}/shares`, each.planserviceCostShares),
    })),
  };
}

function toComparable({ status, headers, text }, org) {
  const body = JSON.parse(text.replaceAll(org, 'ORG'), (name, value) => {
    const isEmptyList = name === 'linkedPlanServices' && value.length === 0;
    if (isEmptyList || ['took', '_version', 'instance', 'requestId'].includes(name)) return undefined;
    // A sum depends on the order of the documents.
    return typeof value === 'number' ? Number(value.toPrecision(12)) : value;
  });
  return { status, warning: headers.get('warning'), body };
}

/** A key sees `_updated` as absent. So its twin is asked for a date that no plan here has. */
const withoutUpdated = (request) => JSON.parse(JSON.stringify(request).replaceAll('_updated', 'validTo'));

/**
 * No plan can be stored without a required field. If the key hides one, the twin stores another value there, and is
 * searched with the same fields.
 */
async function compare([filter, isShown], fields, { hidesRequired }) {
  const twin = await store(plans.filter(isShown).map((plan) => complete(cut(plan, fields))));
  const holder = await openHolder(owner.headers, { plans: filter, fields });
  const ofTwin = hidesRequired
    ? await openHolder(twin.headers, { plans: { match_all: {} }, fields })
    : openElastic(twin.headers);
  const statuses = [];
  await runCases(requestsPerKey, async () => {
    const request = makeRequest(random, ids);
    const [found, expected] = [await holder.send(...request), await ofTwin.send(...withoutUpdated(request))];
    const shown = JSON.stringify({ filter, fields, request });
    expect(toComparable(found, owner.org), shown).toEqual(toComparable(expected, twin.org));
    expect(found.status, `${shown} ${found.text}`).toBeLessThan(429);
    statuses.push(found.status);
  });
  expect(statuses.filter((status) => status === 200).length).toBeGreaterThan(requestsPerKey / 2);
  expect(statuses).toContain(400);
}

for (let round = 0; round < rounds; round++) {
  const pickFilter = (at) => filters[(at + round) % filters.length];
  for (const [at, fields] of listFieldChoices().entries())
    test(`key ${round}.${at} answers like an organization that stores only what it shows`, () =>
      compare(pickFilter(at), fields, { hidesRequired: at === 3 }));

  const few = random.shuffled([...ofPlans, ...ofChildren]).slice(0, 10);
  test(`key ${round}.4 answers the same whatever the required fields that it hides are`, () =>
    compare(pickFilter(0), [...few, 'benefits.copay'], { hidesRequired: true }));
}

test('a key sees neither `_updated` nor the groups of a hidden field, but its filter may use `_updated`', async () => {
  const isRecent = { range: { _updated: { gte: 'now-1d' } } };
  const { listHits } = await openHolder(owner.headers, { plans: isRecent, fields: ['planName'] });
  const [firstId] = ids.toSorted();
  expect(await listHits({ query: isRecent })).toEqual([]);
  expect(await listHits({ sort: [{ _updated: 'desc' }], size: 1 })).toMatchObject([
    { sort: [null, firstId] },
  ]);
  const groups = await listHits({ collapse: { field: 'issuer' } });
  expect(groups.map(({ _id, fields }) => ({ _id, fields }))).toEqual([{ _id: firstId, fields: undefined }]);
});
