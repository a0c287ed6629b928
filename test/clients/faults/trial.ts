/** Runs a client under seeded faults. Faults begin at a point of its traffic, so they also hit on a faster machine. */

import { expect } from 'bun:test';
import { makeRandom, type Random } from '../../../workshop/chaos/random.ts';
import { type Piece, readPath, respond } from './gateway.ts';
import { commitDeadlineMs } from './servers.ts';
import { parseLines, type Site, toLines } from './site.ts';

export interface Client {
  /** Puts the target in its first state. There is no seed for the run without faults. */
  reset(seed?: number): unknown;
  run(): Promise<{ readonly code: number; readonly errors?: string }>;
  readTarget(): unknown;
}

const isAll = process.env['PLANBASE_TEST_EVERYTHING'] === '1';
const count = Number(process.env['PLANBASE_TEST_FAULT_RUNS'] ?? (isAll ? 3 : 1));
const first = count > 1 ? Number(process.env['PLANBASE_TEST_SEED'] ?? 1) : 1;
export const seeds = Array.from({ length: count }, (_, at) => first + at);

/** Near the deadline, some of the writes in flight fail and later ones succeed. */
const pickMs = (random: Random) => random.integer(commitDeadlineMs * 0.8, commitDeadlineMs * 2);

const faults: Record<string, (site: Site, random: Random) => unknown> = {
  'kill Redis': ({ servers }, random) => servers.killRedis(pickMs(random)),
  'freeze Redis': ({ servers }, random) => servers.freezeRedis(pickMs(random)),
  async 'fill Redis'({ servers }, random) {
    await servers.fillRedis(random.pick([0.95, 1, 2]));
    await Bun.sleep(pickMs(random));
    await servers.freeRedis();
  },
  'restart the API': ({ servers }, random) => servers.restartApi(random.pick(['SIGTERM', 'SIGKILL'])),
  'cut the connections': ({ gateway }) => gateway.cutAll(),
};

/** A request counts like a few plans, so that faults also hit the small ones before and after them. */
const weigh = (piece: Piece) => piece.bytes.length + (readPath(piece) === undefined ? 0 : 5_000);

/**
 * Causes each fault once, in a random order, within this much traffic. One request also gets a proxy's error.
 * Returns a function that waits until all is well again, and returns the faults that happened.
 */
export function disturb(
  site: Site,
  seed: number,
  traffic: number,
  requestCount = 2,
): () => Promise<string[]> {
  const random = makeRandom(seed);
  const names = random.shuffled(Object.keys(faults));
  const points = names.map(() => random.integer(0, Math.floor(traffic * 0.9))).sort((a, b) => a - b);
  const refused = { request: random.integer(1, requestCount), status: random.pick([429, 502, 503, 504]) };
  const happened: string[] = [];
  let [passed, requests] = [0, 0];
  let current: Promise<unknown> = Promise.resolve();
  site.gateway.before = async (piece) => {
    if (readPath(piece) !== undefined && ++requests === refused.request) {
      happened.push(`respond ${refused.status}`);
      return respond(piece, refused.status);
    }
    passed += weigh(piece);
    if (points.length === 0 || passed < points[0]) return;
    points.shift();
    const [name, previous] = [names.shift(), current];
    happened.push(name);
    current = previous.then(() => faults[name](site, random));
    // Otherwise the client could finish before this fault has its turn.
    await previous;
  };
  return async () => {
    site.gateway.before = undefined;
    await current;
    await site.servers.untilReady();
    return happened;
  };
}

/**
 * Expects for each seed that exit code 0 means the same target as without faults, and that after any other code, a run
 * after the faults gets there. Returns that target.
 */
export async function expectSameTarget(site: Site, client: Client) {
  await client.reset();
  let [traffic, requestCount] = [0, 0];
  site.gateway.before = (piece) => {
    traffic += weigh(piece);
    if (readPath(piece) !== undefined) requestCount++;
  };
  expect(await client.run()).toMatchObject({ code: 0 });
  site.gateway.before = undefined;
  const expected = await client.readTarget();
  for (const seed of seeds) {
    await client.reset(seed);
    const calm = disturb(site, seed, traffic, requestCount);
    const firstRun = await client.run();
    // A client that stops at the first fault would never meet the others.
    const { code, errors = '' } = firstRun.code === 0 ? firstRun : await client.run();
    const happened = await calm();
    const story = `Seed ${seed}: ${happened.join(', ')}. First exit code: ${firstRun.code}.`;
    if (seeds.length > 1) console.log(story);
    expect(happened).not.toBeEmpty();
    if (code !== 0) expect(await client.run(), story).toMatchObject({ code: 0 });
    expect(await client.readTarget(), `${story}\n${errors}`).toEqual(expected);
  }
  return expected;
}

/** Ends the next export after some whole lines, by default one, without any sign of that in HTTP. */
export function shortenExport({ gateway, call }: Site, countLines = async (_lines) => 1): void {
  gateway.before = async (piece) => {
    const path = readPath(piece);
    if (!path?.startsWith('/v1/exports')) return;
    gateway.before = undefined;
    const response = await call(path);
    const lines = parseLines(await response.text());
    const headers = { 'change-token': response.headers.get('change-token') };
    await respond(piece, 200, toLines(lines.slice(0, await countLines(lines))), headers);
  };
}
