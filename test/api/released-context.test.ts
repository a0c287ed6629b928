/** A program of 1.1.0 calls the handlers with a context of its own, which has `markets` and no `insurance`. */
import { afterAll, expect, test } from 'bun:test';
import { makeExampleMarket } from '../../cli/examples/market.ts';
import { handlers } from '../../compat/1.1/src/handlers/operations/all.ts';
import { Markets } from '../../insurance/markets/markets.ts';
import { openSearch } from '../../src/es/client.ts';
import { createCounts } from '../../src/handlers/counts.ts';
import { SharedLimit } from '../../src/limits/shared-limit.ts';
import { Metrics } from '../../src/metrics/metrics.ts';
import { Tail } from '../../src/store/cache/tail.ts';
import { closeStore, openBlocking } from '../../src/store/connection.ts';
import { RefillGuard } from '../../src/store/indexing/refill.ts';
import { Waits } from '../../src/store/indexing/waits.ts';
import { elasticsearch } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { openInstanceStore } from '../support/store.ts';
import { put } from '../support/transactions.ts';

const store = await openInstanceStore();
const { names, logger, unreadable } = store;
const engines = { store, search: openSearch([elasticsearch], 30_000, names), searchTimeoutMs: 30_000 };
const markets = new Markets(engines, 1e8);
const blocking = openBlocking(process.env['REDIS_URL'], logger);
const ended = new AbortController();
const tail = new Tail({
  names,
  logger,
  unreadable,
  blocking,
  followers: [markets],
  runBytes: 0,
  plansBytes: 0,
});
const following = tail.follow(ended.signal);
const ample = () => new SharedLimit({ maxPerCaller: 1e9, maxTotal: 1e9 });
const context = {
  ...engines,
  markets,
  waits: new Waits(store),
  refills: new RefillGuard(store),
  limits: { searches: ample() },
  bodies: ample(),
  counts: createCounts(new Metrics()),
  bodyBytes: 1e6,
  commitDeadlineMs: 30_000,
  hasOrgs: true,
  identity: {},
};

const org = `${unique()}.example`;
const plan = makeExampleMarket(org).find(({ objectId }) => objectId.endsWith('-01:2026'));
const principal = { subject: 's', issuer: 'i', org, scopes: new Set(['plans:read', 'plans:write']) };
const ofPlan = { params: { objectId: plan.objectId }, headers: { 'if-match': '*' } };
const ask = (operation: string, request: object) =>
  handlers[operation](
    { principal, signal: ended.signal, trace: '', headers: {}, query: {}, ...request },
    context,
  );

afterAll(async () => {
  await ask('deletePlan', ofPlan);
  ended.abort();
  await following;
  await engines.search.close();
  blocking.disconnect();
  closeStore(store);
});

test('handlers with the context of 1.1.0 write a plan, patch a rate, and list and quote it', async () => {
  await ask('createTransaction', { body: { writes: [put(plan)], updatesBenchmark: true } });
  const [{ ratingArea, counties }] = plan.premiums;
  const value = { premiums: [{ ratingArea, prices: { 25: 432.1 } }] };
  await ask('patchPlan', { ...ofPlan, body: { type: 'application/json', value } });
  const [county] = counties;
  const list = await ask('listPlans', {
    query: { county, planYear: [2026], age: [25], sort: 'premium', limit: 1 },
  });
  const quote = await ask('createQuote', { body: { county, planYear: 2026, people: [{ age: 25 }] } });
  expect([...list.body.items, ...quote.body.items]).toMatchObject([{ premium: 432.1 }, { premium: 432.1 }]);
});
