/** `hits`, `follow`, and `undo` behind a proxy that alternates between two API processes, and loses responses. */
import { afterAll, afterEach, expect, test } from 'bun:test';
import { connect, follow, PlanbaseError, take } from '../../../packages/planbase-client/index.ts';
import { undo } from '../../../packages/planbase-client/undo.ts';
import { makeRandom, type Random } from '../../../workshop/chaos/random.ts';
import { api, token } from '../../support/planbase.ts';
import { largePlan, unique } from '../../support/plans.ts';
import { startApi } from '../../support/role.ts';
import { isResponse, type Piece, respond, startGateway } from './gateway.ts';
import { seeds } from './trial.ts';

const apis = [api, (await startApi({})).url];
let connections = 0;
const gateway = await startGateway(() => apis[connections++ % apis.length]);

const org = `${unique()}.example`;
const direct = connect({ url: api, auth: await token({ org }) });
// Each request has a connection of its own, so that it reaches the other process.
const proxied = direct.with({ url: gateway.url, fetch: (request) => fetch(request, { keepalive: false }) });

const plans = Array.from({ length: 4 }, () => largePlan({ objectId: unique(), services: 0, org }));
const ids = plans.map(({ objectId }) => objectId).sort();
const creation = direct.change();
for (const plan of plans) await creation.plans.create({ ...plan, planName: 'First' });
await creation.search({});
const onlyPlans = { query: { term: { relation: 'plan' } } };

afterEach(() => {
  gateway.before = undefined;
});
afterAll(async () => {
  for (const id of ids) await direct.plans.delete(id, await direct.plans.get(id));
});

/**
 * Runs a program again and again. The first run loses its first response, the second run its second one, and so on, until
 * a run has none left to lose. Returns how many were lost.
 */
async function loseEachInTurn(
  random: Random,
  run: () => Promise<void>,
  canLose = isResponse,
): Promise<number> {
  const faults = [
    ({ client }: Piece) => client.destroy(),
    ({ client, bytes }: Piece) => client.end(bytes.subarray(0, random.integer(1, bytes.length - 1))),
    (piece: Piece) =>
      isResponse(piece) ? respond(piece, random.pick([502, 503, 504])) : piece.client.destroy(),
  ];
  for (let lost = 0; ; lost++) {
    let seen = 0;
    gateway.before = (piece) => canLose(piece) && seen++ === lost && random.pick(faults)(piece);
    await run();
    if (seen <= lost) return lost;
  }
}

test.each(['finish', 'break'])(
  'hits() releases its cursor, so 200 loops in a row get no 429 if they %s',
  async (ending) => {
    const before = connections;
    for (let loop = 0; loop < 200; loop++)
      for await (const _ of proxied.hits({ ...onlyPlans, size: 2 }, { retries: 0 }))
        if (ending === 'break') break;
    // So each loop has begun at one process, and ended at the other.
    expect(connections - before).toBe(400);
  },
);

test.each(seeds)('hits yields each plan once, whichever page is lost (seed %d)', async (seed) => {
  const lost = await loseEachInTurn(makeRandom(seed), async () => {
    const hits = await Array.fromAsync(proxied.hits({ ...onlyPlans, size: 1 }));
    expect(hits.map(({ objectId }) => objectId).sort()).toEqual(ids);
  });
  expect(lost).toBe(ids.length);
});

test.each(seeds)(
  'follow yields each change once across restarts, whichever response or event is lost (seed %d)',
  async (seed) => {
    const rename = async () =>
      (await direct.plans.update(ids[0], (plan) => ({ ...plan, planName: unique() }))).revision;
    async function run() {
      // This is how the README starts from now.
      const response = await proxied.send('HEAD', '/v1/exports');
      await take({ response });
      let since = response.headers.get('change-token');
      const written = [await rename()];
      const received = [];
      for (const stopAt of [2, 4]) {
        for await (const { revision, position } of follow(proxied, { since })) {
          since = position;
          written.push(await rename());
          if (received.push(revision) === stopAt) break;
        }
      }
      expect(received).toEqual(written.slice(0, 4));
    }
    const canLose = (piece: Piece) => isResponse(piece) || piece.bytes.includes('event: change');
    expect(await loseEachInTurn(makeRandom(seed), run, canLose)).toBeGreaterThanOrEqual(5);
  },
);

test.each(seeds)('an undo and its redo are whole, whichever response is lost (seed %d)', async (seed) => {
  const changed = ids.slice(0, 2);
  const readNames = () => Promise.all(changed.map(async (id) => (await direct.plans.get(id)).plan.planName));
  /** Without retries, each loss interrupts the undo. Returns its change set. */
  async function undoAndResume(id: string): Promise<string> {
    const result = await undo(proxied, id, { retries: 0 }).catch((error) => {
      if (!(error instanceof PlanbaseError)) throw error;
      return undo(proxied, id);
    });
    expect(result).toMatchObject({ conflicts: [], warnings: [] });
    // If only the last response was lost, nothing was left to resume.
    return result.changeSet ?? (await take(direct.http.GET('/v1/change-sets'))).items[0].changeSet;
  }
  const lost = await loseEachInTurn(makeRandom(seed), async () => {
    const before = await readNames();
    const job = direct.change();
    // A plan that was written twice is undone in a transaction of its own.
    for (const id of [changed[0], ...changed])
      await job.plans.update(id, (plan) => ({ ...plan, planName: unique() }));
    const after = await readNames();
    const undoId = await undoAndResume(job.id);
    expect(await readNames()).toEqual(before);
    await undoAndResume(undoId);
    expect(await readNames()).toEqual(after);
  });
  expect(lost).toBeGreaterThan(10);
});
