/** What the people of an organization do with quotes. */

import { listBenchmarkGroups } from '../../../src/plan/rating/declaration.ts';
import { transact } from '../../../test/stateful/actions.ts';
import { isSame } from '../../../test/stateful/model.ts';
import type { Org } from '../../../test/stateful/org.ts';
import { isOnExchange, readPremium } from '../../../test/stateful/plans.ts';
import { check } from '../../../test/stateful/properties.ts';
import { runInProcess } from '../../../test/support/command-in-process.ts';
import { Edition } from '../../cli/publish/edition.ts';
import { addStore } from '../../cli/publish/from-store.ts';

/** Reads an edition, with a transaction before one of its requests. */
export async function publish(org: Org) {
  const readCommitted = async () => ({
    plans: new Map([...org.state].map(([id, { plan }]) => [id, plan])),
    benchmarkPlans: org.state.values().some(({ plan }) => plan.state)
      ? listBenchmarkGroups(await org.readDeclaration())
      : [],
  });
  const committed = [await readCommitted()];
  const read = { plans: new Map(), benchmarkPlans: [] };
  const edition = new (class extends Edition {
    addPlan(plan) {
      super.addPlan(plan);
      read.plans.set(plan.objectId, plan);
    }
    declare(_, { benchmarkPlans = [] }) {
      read.benchmarkPlans = benchmarkPlans;
    }
  })(org.name);
  let left = 1 + org.random.below(org.state.keys().some(isOnExchange) ? 7 : 1);
  org.gate.beforeRequest = async () => {
    if (left-- !== 0) return;
    await transact(org);
    committed.push(await readCommitted());
  };
  org.log.push(`publish, with a transaction after ${left} requests`);
  const api = { url: org.gate.url, newToken: async () => org.tokens.importer };
  const { code, said } = await runInProcess(
    { run: () => addStore(edition, api, new AbortController().signal).then(() => 0) },
    [],
  );
  org.gate.beforeRequest = undefined;
  check(org, 'edition', code === 0 && committed.some((state) => isSame(state, read)), said);
}

export async function checkCredit(org: Org) {
  if (!org.state.keys().some(isOnExchange)) return;
  const household = { county: '48201', planYear: 2027, income: 40_000, people: [{ age: 40 }] };
  const response = await org.mustSend('POST', '/v1/quotes', household, { 'change-token': `${org.head}` });
  const { credit, benchmark } = (await response.json()).subsidy;
  if (!credit) return;
  const declared = listBenchmarkGroups(await org.readDeclaration()).flatMap(({ objectIds }) => objectIds);
  const premiums = [...new Set([...org.required, ...declared])]
    .flatMap((id) => readPremium(org.state.get(id)?.plan) ?? [])
    .sort((a, b) => a - b);
  const missing = [...org.required].filter((id) => !org.state.has(id));
  const isRight = missing.length === 0 && benchmark === (premiums[1] ?? premiums[0]);
  check(org, 'credits', isRight, `the benchmark is ${benchmark} of ${premiums}, without [${missing}]`);
}
