/** `planbase-client` behind a proxy that drops, cuts, delays, and answers what passes, with tokens that expire unannounced. */
import { afterEach, expect, test } from 'bun:test';
import {
  connect,
  follow,
  PlanbaseError,
  type Settings,
  take,
} from '../../../packages/planbase-client/index.ts';
import { makeRandom } from '../../../workshop/chaos/random.ts';
import { largePlan, unique } from '../../support/plans.ts';
import { isResponse, type Piece, readPath, respond, startGateway } from './gateway.ts';
import { proxyAnswers } from './proxy-answers.ts';
import { startServers } from './servers.ts';
import { seeds } from './trial.ts';

const servers = await startServers();
const gateway = await startGateway(servers.url);
const timeoutMs = 500;
/** How often a call may be stored, by its outcome. */
const allowed = { returned: [1], unsure: [0, 1], failed: [0] };

afterEach(() => {
  gateway.before = undefined;
});

/** Returns a new organization. `met` gets the names of the faults that its clients meet. */
function openOrg() {
  const org = `${unique()}.example`;
  const met = new Set<string>();
  const auth = (refused?: string) => {
    if (refused !== undefined) met.add('expire');
    return servers.issuer.sign({ org, exp: Math.ceil(Date.now() / 1_000) + 1 });
  };
  return {
    met,
    /** Does not expire during a test. */
    token: servers.issuer.sign({ org }),
    direct: connect({ url: servers.url(), auth: () => servers.issuer.sign({ org }) }),
    connectByProxy: (settings: Settings) => connect({ url: gateway.url, auth, ...settings }),
    newPlan: (services = 0) => largePlan({ objectId: unique(), services, org }),
  };
}

function disturb(seed: number, probability: number, met: Set<string>): void {
  const random = makeRandom(seed);
  const faults = {
    drop: ({ client }: Piece) => client.destroy(),
    cut: ({ client, bytes }: Piece) => client.end(bytes.subarray(0, random.integer(1, bytes.length - 1))),
    delay: () => Bun.sleep(random.integer(0, 2 * timeoutMs)),
    replace: (piece: Piece) => respond(piece, random.pick([502, 503, 504])),
  };
  gateway.before = (piece) => {
    if (!random.chance(probability)) return;
    const name = random.pick(isResponse(piece) ? Object.keys(faults) : ['drop', 'delay']);
    met.add(name);
    return faults[name](piece);
  };
}

test.each(seeds)(
  'an update counts once if it returns, and else only with mayBeStored (seed %d)',
  async (seed) => {
    const { met, direct, connectByProxy, newPlan } = openOrg();
    const { plan: first, revision } = await direct.plans.create(newPlan());
    const outcomes = new Map<string, 'returned' | 'unsure' | 'failed'>();
    const expected = ['drop', 'cut', 'delay', 'replace', 'expire', 'returned', 'unsure', 'failed'];
    const keepAdding = async (retries: number) => {
      const { plans } = connectByProxy({ retries, timeoutMs });
      while (outcomes.size < 60 || !expected.every((name) => met.has(name))) {
        const call = unique();
        try {
          await plans.update(first.objectId, (plan) => {
            plan.planCostShares.deductible += 1;
            plan.planName = call;
          });
          outcomes.set(call, 'returned');
        } catch (error) {
          if (!(error instanceof PlanbaseError)) throw error;
          outcomes.set(call, error.mayBeStored ? 'unsure' : 'failed');
        }
        met.add(outcomes.get(call));
      }
    };
    disturb(seed, 0.15, met);
    await Promise.all([0, 1, 1, 2, 2, 3].map(keepAdding));

    const changes = await Array.fromAsync(direct.changes({ since: `${revision}` }));
    const counted = changes.map(({ plan }) => plan.planName);
    for (const [call, outcome] of outcomes)
      expect(counted.filter((each) => each === call).length, outcome).toBeOneOf(allowed[outcome]);
    expect(changes.map(({ plan }) => plan.planCostShares.deductible)).toEqual(
      changes.map((_, at) => first.planCostShares.deductible + at + 1),
    );
  },
);

const path = '/v1/plans/{objectId}';
const raise = (plan) => void plan.planCostShares.deductible++;
const toParams = ({ objectId }) => ({ path: { objectId }, header: { 'If-Match': '*' } });
const importPlan = ({ http }, plan, parseAs) =>
  take(
    http.POST('/v1/imports', { body: plan, headers: { 'content-type': 'application/x-ndjson' }, parseAs }),
  );

/** Each makes one revision, from a stored plan or a new one. */
const writes = {
  create: ({ plans }, _, added) => plans.create(added),
  update: ({ plans }, { plan }) => plans.update(plan.objectId, raise),
  patch: ({ plans }, stored) => plans.patch(stored.plan.objectId, { planName: 'New' }, stored),
  delete: ({ plans }, stored) => plans.delete(stored.plan.objectId, stored),
  transact: (client, _, plan) =>
    client.transact([{ action: 'put', objectId: plan.objectId, revision: 0, plan }]),
  http: ({ http }, { plan }) =>
    take(
      http.PATCH(path, {
        params: toParams(plan),
        body: { planName: 'New' },
        headers: { prefer: 'return=minimal' },
      }),
    ),
  send: async ({ send }, _, added) => take({ response: await send('POST', '/v1/plans', added) }),
  import: (client, _, added) => importPlan(client, added, 'text'),
  'streamed import': async (client, _, added) => Array.fromAsync(await importPlan(client, added, 'stream')),
};

test.each(seeds.flatMap((seed) => Object.keys(writes).map((name) => [name, seed])))(
  '%s says what it has stored, whatever a proxy answers before or after the API (seed %d)',
  async (name, seed) => {
    const { direct, connectByProxy, newPlan, token } = openOrg();
    const random = makeRandom(seed);
    for (const { status, body, headers, isAfter } of proxyAnswers(random)) {
      // A bare 204 looks exactly like Planbase's own response behind a gateway that hides headers.
      if (name === 'delete' && status === 204) continue;
      const stored = await direct.plans.create(newPlan());
      let isWrite = false;
      let answered = 0;
      const times = random.pick([1, Infinity]);
      gateway.before = (piece) => {
        if (readPath(piece)) isWrite = !piece.bytes.toString('latin1').startsWith('GET');
        if (isWrite && isResponse(piece) === isAfter && answered++ < times)
          return respond(piece, status, body, headers);
      };
      const client = connectByProxy({ auth: await token, retries: random.chance(0.2) ? 1 : 0 });
      const outcome = await writes[name](client, stored, newPlan()).then(
        () => 'returned',
        (error) => {
          if (!(error instanceof PlanbaseError)) throw error;
          return error.mayBeStored ? 'unsure' : 'failed';
        },
      );
      const changes = await Array.fromAsync(direct.changes({ since: `${stored.revision}` }));
      expect(answered).toBeGreaterThan(0);
      expect(changes.length, JSON.stringify({ outcome, status, body, isAfter })).toBeOneOf(allowed[outcome]);
    }
  },
);

test('behind a gateway that passes on no Change-Token, each write succeeds, and an export omits nothing', async () => {
  const { direct, newPlan } = openOrg();
  const passed = ['etag', 'content-type', 'link'];
  const client = direct.with({
    async fetch(request) {
      const response = await fetch(request);
      const headers = [...response.headers].filter(([name]) => passed.includes(name));
      return new Response(response.body, { status: response.status, headers });
    },
  });
  for (const write of Object.values(writes))
    await write(client, await direct.plans.create(newPlan()), newPlan());
  expect((await client.send('PATCH', '/v1/markets/TX/2027', { sources: [] })).status).toBe(204);

  // Like an edited plan, a new one comes from the changes after the export.
  async function exportDuringWrite(added) {
    const plans = [];
    for await (const { plan } of client.export())
      if (plans.push(plan) === 1) await direct.plans.create(added);
    return plans;
  }
  const added = newPlan();
  expect(await exportDuringWrite(added)).toContainEqual(added);
  passed.pop();
  await expect(exportDuringWrite(newPlan())).rejects.toThrow('incomplete');
});

test.each(seeds)(
  'follow yields each change once, through cuts, an error page, and a restart (seed %d)',
  async (seed) => {
    const { connectByProxy, newPlan, token } = openOrg();
    const create = async () => connect({ url: servers.url(), auth: await token }).plans.create(newPlan());
    const random = makeRandom(seed);
    const once = (fault) => {
      gateway.before = (piece) => {
        gateway.before = undefined;
        return fault(piece);
      };
    };
    const faults = [
      () => once(({ client, bytes }) => client.end(bytes.subarray(0, random.integer(1, bytes.length - 1)))),
      () => {
        gateway.cutAll();
        once((piece) => respond(piece, 404));
      },
      async () => {
        await servers.restartApi('SIGTERM');
        await servers.untilReady();
      },
    ];
    const outages = [];
    const since = `${(await create()).revision}`;
    let expected = await create();
    const onOutage = ({ status }) => outages.push(status);
    for await (const change of follow(connectByProxy({ retries: 0, auth: await token }), {
      since,
      onOutage,
    })) {
      expect(change).toMatchObject(expected);
      if (faults.length === 0) break;
      await faults.shift()();
      expected = await create();
    }
    expect(outages).toContain(404);
  },
);

test('two updates that send the same plan both count', async () => {
  const { direct, newPlan } = openOrg();
  const { objectId, planCostShares } = (await direct.plans.create(newPlan())).plan;
  const add = (plan) => void plan.planCostShares.deductible++;
  let faster: Promise<unknown> | undefined;
  await direct.plans.update(objectId, async (plan) => {
    faster ??= direct.plans.update(objectId, add);
    await faster;
    add(plan);
  });
  const { plan } = await direct.plans.get(objectId);
  expect(plan.planCostShares.deductible).toBe(planCostShares.deductible + 2);
});

test.each(seeds)('export and changes lose nothing (seed %d)', async (seed) => {
  const { met, direct, connectByProxy, newPlan } = openOrg();
  const created = await Promise.all(Array.from({ length: 300 }, () => direct.plans.create(newPlan(3))));
  const planbase = connectByProxy({ retries: 20 });
  const random = makeRandom(seed);

  // Each response breaks off within a line.
  let passed = 0;
  gateway.before = (piece) => {
    passed = isResponse(piece) ? 0 : passed + piece.bytes.length;
    if (passed < 300_000) return;
    passed = 0;
    met.add('cut export');
    piece.client.end(piece.bytes.subarray(0, random.integer(1, piece.bytes.length - 1)));
  };
  const all = planbase.export();
  const exported: string[] = [];
  const edits = [];
  for await (const { plan } of all) {
    if (exported.push(plan.objectId) % 5 !== 0) continue;
    const { objectId } = random.pick(created).plan;
    edits.push(await direct.plans.update(objectId, (stored) => ({ ...stored, planName: unique() })));
  }
  expect(met).toContain('cut export');
  expect(exported.sort()).toEqual(created.map(({ plan }) => plan.objectId).sort());

  disturb(seed, 0.15, met);
  expect(await Array.fromAsync(planbase.changes({ since: all.since, limit: 3 }))).toMatchObject(edits);
});
