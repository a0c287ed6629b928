/** What single writes and transactions cost the API and Redis, without the rest of the pipeline. */
import type { Redis } from 'ioredis';
import { toPlanPath } from '../../files/writes/send.ts';
import { median } from '../../load/runner/statistics.ts';
import { call } from '../../local/api.ts';
import { table } from '../../src/lib/terminal/print.ts';
import { transactionLimits } from '../../src/store/transaction.ts';
import { largePlan, type Plan, unique } from '../../test/support/plans.ts';
import type { Bench, Place } from './bench.ts';
import { measureCpuTurns } from './harness/compare.ts';
import { startApi } from './harness/processes.ts';
import { toSide } from './harness/sides.ts';
import { mapPair, takeTurn, takeTurns, toMeasure } from './harness/turns.ts';
import { createRequest, openRedis } from './plans.ts';

export const writesBench: Bench = {
  name: 'writes',
  about: 'transactions beside single writes, and how long the largest blocks Redis',
  parts: ['redis', 'issuer', 'api'],
  run: async (place) => table([...(await measureVariants(place)), ...(await measureLargest(place))]),
  async compare(place, roots) {
    const redis = place.processes.filter(({ name }) => name === 'redis').map(({ pid }) => pid);
    const request = createRequest(place.token);
    const apis = await takeTurn(roots, (root) => startApi(toSide(place, root)));
    const [subject, baseline] = mapPair(apis, ({ url, pid }) => ({ url, pids: [pid, ...redis], request }));
    const turns = await measureCpuTurns(place, { subject, baseline, connections: 8, polls: false });
    return {
      measures: [toMeasure('CPU of a write in the API and Redis, µs', turns, ({ cpuUs }) => cpuUs)],
      answers: new Map(),
    };
  },
};

/** About the size of a real variant with its benefits and rates. */
const variant = { services: 25, bytes: 26_000 };

async function measureVariants(place: Place): Promise<string[][]> {
  const together = (plans: readonly Plan[]) =>
    transact(
      place,
      plans.map((plan) => toPut(plan, 0)),
    );
  const inTurn = async (plans: readonly Plan[]) => {
    const headers = { 'if-none-match': '*', prefer: 'return=minimal' };
    for (const plan of plans) await send(place, 'PUT', toPlanPath(plan.objectId), plan, headers);
  };
  const turns = await takeTurns<(plans: readonly Plan[]) => Promise<unknown>, number>(
    [together, inTurn],
    100,
    async (write) => {
      const plans = Array.from({ length: 7 }, () => largePlan({ objectId: unique(), ...variant }));
      const beganMs = performance.now();
      await write(plans);
      return performance.now() - beganMs;
    },
  );
  return [
    ['seven variants in one transaction', `${median(turns.map(([ms]) => ms)).toFixed(1)} ms`],
    ['seven variants in turn', `${median(turns.map(([, ms]) => ms)).toFixed(1)} ms`],
  ];
}

const maxWrites = 50;
const rounds = 9;

async function measureLargest(place: Place): Promise<string[][]> {
  const redis = openRedis(place);
  await redis.config('SET', 'slowlog-log-slower-than', 1_000);
  // A plan has two objects, and three for each service. The request also needs some bytes for each write.
  const services = Math.floor((transactionLimits.objects / maxWrites - 2) / 3);
  const size = { services, bytes: transactionLimits.bytes / maxWrites - 200 };
  const steps: Record<string, (written: Written) => object> = {
    creates: ({ objectId }) => toPut(largePlan({ objectId, ...size }), 0),
    edits: ({ objectId, revision }) =>
      toPut({ ...largePlan({ objectId, ...size }), planType: 'HMO' }, revision),
    'replaces every object of': ({ objectId, revision }) =>
      toPut(largePlan({ objectId, ...size, generation: 1 }), revision),
    deletes: ({ objectId, revision }) => ({ action: 'delete', objectId, revision }),
  };
  const times = new Map(Object.keys(steps).map((name): [string, number[]] => [name, []]));
  for (let round = 0; round < rounds; round++) {
    let plans = Array.from(
      { length: maxWrites },
      (): Written => ({ objectId: crypto.randomUUID(), revision: 0 }),
    );
    for (const [name, toWrite] of Object.entries(steps)) {
      await redis.slowlog('RESET');
      plans = await transact(place, plans.map(toWrite));
      times.get(name)?.push(await readLongestMs(redis));
    }
  }
  return [...times].map(([name, ms]) => [
    `Redis, while the largest transaction ${name} its plans`,
    `${median(ms).toFixed(1)} ms, at most ${Math.max(...ms).toFixed(1)}`,
  ]);
}

async function readLongestMs(redis: Redis): Promise<number> {
  // Each entry has its ID, its time, and its duration in µs.
  const entries = (await redis.slowlog('GET', 128)) as [number, number, number][];
  return Math.max(...entries.map(([, , us]) => us)) / 1_000;
}

interface Written {
  readonly objectId: string;
  readonly revision: number;
}

const toPut = (plan: Plan, revision: number) => ({ action: 'put', objectId: plan.objectId, revision, plan });

async function transact(place: Place, writes: readonly object[]): Promise<Written[]> {
  return JSON.parse(await send(place, 'POST', '/v1/transactions', { writes })).items;
}

async function send(
  { apiUrl, token }: Place,
  method: string,
  path: string,
  body: object,
  headers = {},
): Promise<string> {
  const { status, text } = await call({ url: apiUrl, token }, method, path, { body, headers });
  if (status >= 300) throw new Error(`${method} ${path} was answered ${text}`);
  return text;
}
