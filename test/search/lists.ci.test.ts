import { describe, expect, test } from 'bun:test';
import { encodeCursor } from '../../src/handlers/cursor.ts';
import { walk } from '../support/pages.ts';
import { authorize, call } from '../support/planbase.ts';
import { type Plan, planNumber, unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';

/*
 * Compares filters, sorting and texts of the list of plans, and suggestions, with the same plans in memory. Another
 * organization has plans with the same names.
 */
const run = unique();
const word = `zq${run}`;
const names = [`Yearly ${word}exam`, `Eye ${word}exam & more`, `${word}dental <i>care</i>`, `Well baby`];
const days = ['2016-05-01', '02-28-2017', '2017-03-01', '12-31-2018'];
const other = await authorize({ org: 'other.example' });

/**
 * Number n has one of four types, days and names, the copay n and the deductible 100 - n. Its service has ten times
 * that.
 */
const plans = Array.from({ length: 12 }, (_, n): Plan => {
  const plan = {
    ...planNumber(`${run}-${n}`),
    planType: `${'dcba'[n % 4]}${run}`,
    creationDate: days[n % 4] ?? '',
  };
  const [first, ...rest] = plan.linkedPlanServices;
  if (first === undefined) throw new Error('the fixture has services');
  const service = {
    ...first,
    linkedService: { ...first.linkedService, name: names[n % 4] ?? '' },
    planserviceCostShares: { ...first.planserviceCostShares, copay: 10 * n, deductible: 1_000 - 10 * n },
  };
  return {
    ...plan,
    planCostShares: { ...plan.planCostShares, copay: n, deductible: 100 - n },
    linkedPlanServices: [service, ...rest],
  };
});

const toOtherOrg = (plan: Plan) =>
  JSON.parse(
    JSON.stringify(plan).replaceAll('example.com', 'other.example').replaceAll(`-${run}-`, `-o${run}-`),
  );

await createPlans(plans);
await createPlans(plans.slice(0, 4).map(toOtherOrg), other);

interface Listed {
  readonly objectId: string;
  readonly highlights?: readonly string[];
}

const toNumber = ({ objectId }: Listed) => plans.findIndex((plan) => plan.objectId === objectId);
/** Returns the numbers of the listed plans of this run, in order. */
async function numbers(query: Record<string, string>): Promise<number[]> {
  const listed = await walk<Listed>(`/v1/plans?${new URLSearchParams({ limit: '5', ...query })}`);
  return listed.map(toNumber).filter((number) => number >= 0);
}

const all = plans.map((_, n) => n);
const sorted = (found: readonly number[]) => found.toSorted((a, b) => a - b);

test.each([
  [{ copayMin: '3', copayMax: '5' }, (n: number) => n >= 3 && n <= 5],
  [{ deductibleMin: '95', deductibleMax: '97.5' }, (n: number) => 100 - n >= 95 && 100 - n <= 97.5],
  [{ serviceCopayMin: '85', serviceCopayMax: '100' }, (n: number) => n === 9 || n === 10],
  [{ serviceDeductibleMin: '985', serviceDeductibleMax: '995' }, (n: number) => n === 1],
  // Copay and name must match the same service.
  [{ serviceName: `${word}EXAM yearly`, serviceCopayMin: '40' }, (n: number) => n % 4 === 0 && n >= 4],
  [{ serviceName: `${word}exam` }, (n: number) => n % 4 < 2],
  [{ createdFrom: '2017-02-28', createdTo: '2017-03-01' }, (n: number) => n % 4 === 1 || n % 4 === 2],
  [{ createdTo: '2016-05-01' }, (n: number) => n % 4 === 0],
  [{ q: `${word}ex` }, (n: number) => n % 4 < 2],
  [{ q: `more ${word}exam` }, (n: number) => n % 4 === 1],
  [{ q: `D${run}` }, (n: number) => n % 4 === 0],
  [{ q: `${word}nothing` }, () => false],
] as const)('filters plans by %o', async (query, matches) => {
  const types = plans.slice(0, 4).map(({ planType }) => planType);
  const listed = await Promise.all(types.map((planType) => numbers({ ...query, planType })));
  expect(sorted(listed.flat())).toEqual(all.filter(matches));
});

describe('sorting', () => {
  const by = (key: (plan: Plan) => string, sign: number) =>
    all.toSorted((a, b) => {
      const [first, second] = [plans[a], plans[b]] as [Plan, Plan];
      return sign * key(first).localeCompare(key(second)) || (first.objectId < second.objectId ? -1 : 1);
    });
  const day = ({ creationDate }: Plan) => creationDate.replace(/^(..)-(..)-(....)$/, '$3-$1-$2');

  test.each([
    ['planType', by(({ planType }) => planType, 1)],
    ['-planType', by(({ planType }) => planType, -1)],
    ['creationDate', by(day, 1)],
    ['-creationDate', by(day, -1)],
    ['objectId', by(({ objectId }) => objectId, 1)],
  ])('by %s is consistent across pages', async (sort, expected) => {
    expect(await numbers({ sort, copayMax: '11' })).toEqual(expected);
  });

  test("by -revision starts with the last write, even if that changed only a plan's child", async () => {
    const planType = `recent${run}`;
    const recent = [0, 1, 2].map((n) => ({ ...planNumber(`${run}-recent-${n}`), planType }));
    await createPlans(recent);
    const written = [2, 0, 1].map((n) => recent[n]?.objectId);
    const change = {
      body: { planCostShares: { copay: 77 } },
      headers: { 'if-match': '*', prefer: 'wait=30' },
    };
    for (const objectId of written) await call('PATCH', `/v1/plans/${objectId}`, change);
    const listed = await walk<Listed>(`/v1/plans?planType=${planType}&sort=-revision&limit=2`);
    expect(listed.map(({ objectId }) => objectId)).toEqual(written.toReversed());
  });

  test.each([
    ['of another order', encodeCursor('plans by planType', JSON.stringify(['a', 'b']))],
    ['with a value of another type', encodeCursor('plans by creationDate', JSON.stringify(['a', 'b']))],
    ['with too few values', encodeCursor('plans by creationDate', JSON.stringify([1]))],
    ['with half of a surrogate pair', encodeCursor('plans by creationDate', '[1,"\\ud800"]')],
    ['that is not JSON', encodeCursor('plans by creationDate', '[1,]')],
  ])('rejects a cursor %s', async (_, cursor) => {
    const answer = await call('GET', `/v1/plans?sort=creationDate&cursor=${encodeURIComponent(cursor)}`);
    expect(answer.status).toBe(400);
    expect(await answer.json()).toMatchObject({ type: 'urn:planbase:problem:malformed-parameter' });
  });
});

test('highlights matches and escapes all other text', async () => {
  const listed = await walk<Listed>(`/v1/plans?q=${word}dental&limit=5`);
  expect(listed.map(toNumber).sort()).toEqual([2, 6, 10].sort());
  for (const { highlights } of listed) {
    expect(highlights).toEqual([`<em>${word}dental</em> &lt;i&gt;care&lt;&#x2F;i&gt;`]);
  }
});

test('a search highlights with the tags and the encoder that it names', async () => {
  const highlight = { fields: { name: {} }, pre_tags: ['['], post_tags: [']'], encoder: 'html' };
  const body = { query: { match: { name: `${word}dental` } }, size: 1, highlight };
  expect(await (await call('POST', '/v1/search', { body })).json()).toMatchObject({
    hits: [{ highlight: { name: [expect.stringMatching(/^\[.+\] &lt;i&gt;care/)] } }],
  });
});

describe('suggestions', () => {
  const suggest = async (prefix: string, headers = {}) => {
    const answer = await call('GET', `/v1/suggestions?${new URLSearchParams({ prefix })}`, { headers });
    expect(answer.status).toBe(200);
    return (await answer.json()) as { serviceNames: string[]; planTypes: string[] };
  };

  test('are plan types and service names that match the prefix', async () => {
    expect((await suggest(`${word}ex`)).serviceNames.toSorted()).toEqual([names[1] ?? '', names[0] ?? '']);
    expect(await suggest(`YEARLY ${word}`)).toEqual({ serviceNames: [names[0] ?? ''], planTypes: [] });
    expect(await suggest(`c${run.toUpperCase()}`)).toEqual({ serviceNames: [], planTypes: [`c${run}`] });
    // A space at the end is typing.
    expect(await suggest(`c${run} `)).toEqual({ serviceNames: [], planTypes: [`c${run}`] });
    const [yearly = '', eye = '', dental = ''] = names;
    expect(await suggest(word)).toEqual({ serviceNames: [eye, yearly, dental], planTypes: [] });
    const limited = await call('GET', `/v1/suggestions?prefix=${word}&limit=2`);
    expect(await limited.json()).toEqual({ serviceNames: [eye, yearly], planTypes: [] });
  });

  test("are limited to the caller's organization, except for administrators", async () => {
    const own = { ...planNumber(`${run}-own`), planType: `own${run}` };
    await createPlans([toOtherOrg(own)], other);
    expect((await suggest(`own${run}`, other)).planTypes).toEqual([`own${run}`]);
    expect((await suggest(`own${run}`)).planTypes).toEqual([]);
    const admin = await authorize({ scope: 'plans:read plans:admin' });
    expect((await suggest(`own${run}`, admin)).planTypes).toEqual([`own${run}`]);
    const nobody = await authorize({ org: 'nobody.example' });
    expect(await suggest(word, nobody)).toEqual({ serviceNames: [], planTypes: [] });
  });
});
