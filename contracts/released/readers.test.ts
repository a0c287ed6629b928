import { describe, expect, test } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { call } from '../../test/support/planbase.ts';
import { planNumber, unique } from '../../test/support/plans.ts';
import { createPlans } from '../../test/support/searchable.ts';
import { openOrg, put } from '../../test/support/transactions.ts';
import { listSince, toReleaseName } from '../../test/upgrade/releases.ts';

/*
 * A program of a released version meets a plan with benefits: each member that it knows is there, with its type, and
 * shows no price that is false. It ignores members that it does not know.
 */
const suffix = unique();
const { objectId, _org, planCostShares, ...plan } = planNumber(suffix);
const ids = { _org, objectId: `${objectId}:visit`, objectType: 'benefit' };
const imported = {
  ...plan,
  _org,
  objectId,
  linkedPlanServices: [],
  planYear: 2026,
  state: 'TX',
  planType: `type${suffix}`,
  planCostShares: { ...planCostShares, copay: 60, deductible: 3_300 },
  benefits: [{ ...ids, code: 'visit', name: `Visit ${suffix}`, covered: true, coinsurance: 0.4 }],
};
await createPlans([imported]);

const files = readdirSync(import.meta.dir).filter((name) => name.endsWith('.yaml'));
const contracts = files.map((file) => [toReleaseName(basename(file, '.yaml')), file]);
describe.each(contracts)('a reader of %s', (_, file) => {
  const text = readFileSync(join(import.meta.dir, file), 'utf8').replaceAll(
    'additionalProperties: false',
    '',
  );
  const ajv = new Ajv2020({ strict: false, validateFormats: false });
  ajv.addSchema(Bun.YAML.parse(text) as object, 'released');
  const faults = (request: string, value: unknown) => {
    const at = `${request}/responses/200/content/application~1json/schema`;
    const validate = ajv.compile({ $ref: `released#/paths/${at}` });
    return validate(value) ? [] : validate.errors;
  };

  test('reads, changes and lists the plan, and searches', async () => {
    const read = await (await call('GET', `/v1/plans/${objectId}`)).json();
    expect(faults('~1v1~1plans~1%7BobjectId%7D/get', read)).toEqual([]);
    const patched = await call('PATCH', `/v1/plans/${objectId}`, {
      body: { creationDate: '01-01-2018' },
      headers: { 'if-match': '*' },
    });
    const after = (await patched.json()) as typeof imported;
    expect(faults('~1v1~1plans~1%7BobjectId%7D/patch', after)).toEqual([]);
    expect(after.benefits).toEqual(imported.benefits);

    const listed = (query: string) => call('GET', `/v1/plans?planType=type${suffix}&${query}`);
    const page = (await (await listed('')).json()) as { items: object[] };
    expect(faults('~1v1~1plans/get', page)).toEqual([]);
    expect(page.items).toHaveLength(1);
    // 40 % of an unknown amount is no copay of 20.
    for (const query of ['copayMax=20', 'serviceCopayMax=20'])
      expect(await (await listed(query)).json()).toHaveProperty('items', []);

    // The first version had no search of its own.
    if (!text.includes('/v1/search:')) return;
    const search = { query: { term: { planId: objectId } } };
    const result = (await (await call('POST', '/v1/search', { body: search })).json()) as {
      hits: { relation: string }[];
    };
    expect(faults('~1v1~1search/post', result)).toEqual([]);
    expect(result.hits.map(({ relation }) => relation).sort()).toEqual(['plan', 'planCostShare']);
  });
});

test.each(listSince('5d26b2ef').map(({ name, commit }) => [name, commit]))(
  'a reader of %s that rejects unknown properties reads the history and the market of a transaction',
  async (_, commit) => {
    const { get, send, transact, newPlan } = await openOrg();
    const [first, second] = [1, 2].map(() => newPlan({ state: 'TX', planYear: 2027, metalLevel: 'Silver' }));
    const since = (await transact([put(first)])).items[0].revision;
    const market = '/v1/markets/TX/2027';
    await send('PATCH', market, { benchmarkPlans: [{ kind: 'silver', objectIds: [first.objectId] }] });
    const named = { updatesBenchmark: true, headers: { 'change-reason': 'New' } };
    const [{ objectId, revision }] = (await transact([put(second)], named)).items;
    expect((await get(`${market}?hasOptionalPlans=true`)).optionalPlans).toEqual([objectId]);

    const ajv = new Ajv2020({ strict: false, validateFormats: false });
    ajv.addSchema(
      Bun.YAML.parse(readFileSync(join(import.meta.dir, `${commit}.yaml`), 'utf8')) as object,
      'released',
    );
    for (const [schema, path] of [
      ['RevisionPage', `/v1/plans/${objectId}/revisions`],
      ['Revision', `/v1/plans/${objectId}/revisions/${revision}`],
      ['Changes', `/v1/changes?since=${since}`],
      ['MarketDeclaration', market],
    ]) {
      const isHistory = schema === 'RevisionPage';
      const { status, headers, ...body } = await get(
        path,
        isHistory ? { 'change-token': `${revision}` } : {},
      );
      expect(JSON.stringify(body)).toMatch(/"reason":"New"|"benchmarkPlans"/);
      ajv.validate({ $ref: `released#/components/schemas/${schema}` }, body);
      expect([schema, ajv.errors]).toEqual([schema, null]);
    }
  },
);
