/** An import has downloaded the stored plans, so it asks for a single one only if it had no room to keep that. */

import { afterAll, expect, test } from 'bun:test';
import { decide } from '../../files/plans/decide.ts';
import { canonical } from '../../src/lib/json/canonical.ts';
import { planNumber } from '../../test/support/plans.ts';
import { ExportedPlans } from './exported-plans.ts';

const revision = 7;
let plans = [];
/** Spaces that make each line of the export longer. */
let padding = '';
/** The IDs of the plans that were requested one by one. */
let requested = [];

const server = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  routes: {
    '/v1/manifest': () => Response.json({ items: plans.map(({ objectId }) => ({ objectId, revision })) }),
    '/v1/exports': () => {
      const lines = plans.map((plan) => `{"revision":${revision},${padding}"plan":${canonical(plan)}}\n`);
      const end = JSON.stringify({ token: 'end', head: `${revision}`, complete: true });
      return new Response(`${lines.join('')}${end}\n`, { headers: { 'change-token': `${revision}` } });
    },
    '/v1/plans/:id/revisions/:revision': ({ params: { id } }) => {
      requested.push(id);
      return Response.json({ revision, plan: plans.find(({ objectId }) => objectId === id) });
    },
  },
});
afterAll(() => server.stop(true));

function open(stored, addedBytes = 0) {
  [plans, padding, requested] = [stored, ' '.repeat(addedBytes), []];
  const api = { url: server.url.origin, newToken: async () => 'token' };
  return new ExportedPlans(api, new AbortController().signal);
}

test('an edited export is compared without a request for each plan', async () => {
  const former = planNumber('a');
  const whole = { ...former, planName: 'Renamed' };
  const stated = { objectId: whole.objectId, id: 'a', planYear: '', revision, whole };
  const decision = await decide(stated, open([former]), { overwrites: false, removesMissing: false });
  expect(decision).toMatchObject({ kind: 'changed', revision, former, plan: whole });
  expect(requested).toEqual([]);
});

test('a plan that does not fit in memory is requested when it is needed', async () => {
  const many = Array.from({ length: 32 }, (_, at) => planNumber(`${at}`));
  const stored = open(many, 1_000_000);
  for (const plan of many) expect(await stored.readCurrent(plan.objectId)).toEqual({ plan, revision });
  expect(requested).toEqual([many.at(-1).objectId]);
});
