/** The ways in which the benchmark `search` asks one question, and the measurement of each. */
import type { Place } from './bench.ts';
import { cpuUsOfProcesses, listPidsOf } from './harness/cpu.ts';
import type { Serving } from './harness/processes.ts';
import type { Shape } from './search-catalogs.ts';

/** A checkout's index of a catalog, and its API process. */
export interface Side {
  readonly index: string;
  readonly api: Serving;
  /** Indexes one of the plans again. */
  writeOne(): Promise<void>;
}

export interface Contender extends Pick<Side, 'writeOne'> {
  readonly name: 'here' | 'other commit' | 'here, by path' | 'plain join';
  /** Undefined if it asks Elasticsearch directly. */
  readonly apiPid?: number;
  ask(copay: number): Promise<string>;
}

/** The averages for one search. `cpuUs` is that of the API, Redis, and Elasticsearch together. */
export type Slice = Readonly<
  Record<'cpuUs' | 'apiUs' | 'redisUs' | 'elasticsearchUs' | 'tookUs' | 'perS', number>
>;

/** The kernel counts CPU in steps of 10 ms. */
const sliceMs = 500;

/** Returns an amount from 40 to 60 that no cache of Elasticsearch has seen. */
export const pickCopay = () => 40 + 20 * Math.random();

/** Begins with one contender for each side, of which this checkout's is the first. */
export function listContenders(place: Place, sides: readonly Side[], shape: Shape): Contender[] {
  const [own] = sides;
  if (own === undefined) return [];
  const headers = { authorization: `Bearer ${place.token}` };
  const throughApi = (
    name: Contender['name'],
    { api: { url, pid }, writeOne }: Side,
    toRequest: Shape['toRequest'],
  ) => ({
    name,
    writeOne,
    apiPid: pid,
    ask(copay: number) {
      const request = toRequest(copay);
      return typeof request === 'string'
        ? send(`${url}/v1/plans?${request}`, headers)
        : send(`${url}/v1/search`, headers, request);
    },
  });
  const { toRequest, toPathQuery } = shape;
  // The plain join takes the nodes in turn, as Elasticsearch's client does.
  const nodes = (place.env['ELASTICSEARCH_URLS'] ?? place.elasticsearchUrl).split(',');
  let sentCount = 0;
  const askDirectly = (copay: number) =>
    send(`${nodes[sentCount++ % nodes.length]}/${own.index}/_search`, {}, toRequest(copay));
  const isList = typeof toRequest(0) === 'string';
  return [
    ...sides.map((side) => throughApi(side === own ? 'here' : 'other commit', side, toRequest)),
    ...(toPathQuery ? [throughApi('here, by path', own, toPathQuery)] : []),
    ...(isList ? [] : [{ name: 'plain join' as const, ask: askDirectly, writeOne: own.writeOne }]),
  ];
}

async function send(url: string, headers: object, query?: object | string): Promise<string> {
  const response = await fetch(url, {
    headers: { ...headers, 'content-type': 'application/json', 'accept-encoding': 'identity' },
    ...(query !== undefined && { method: 'POST', body: JSON.stringify({ query }) }),
  });
  const text = await response.text();
  if (!response.ok || !text.includes('"objectId"')) throw new Error(`${url} found no plans: ${text}`);
  return text;
}

/**
 * Lets each client send one search after another.
 *
 * @param prepare runs before each search, and is not measured
 */
export async function measureSlice(
  place: Place,
  { apiPid, ask }: Pick<Contender, 'apiPid' | 'ask'>,
  clients: number,
  prepare?: () => Promise<void>,
): Promise<Slice> {
  const groups = [
    apiPid === undefined ? [] : [apiPid],
    listPidsOf(place, /^redis/),
    listPidsOf(place, /^es\d/),
  ];
  const readClocksUs = () => [...groups.map(cpuUsOfProcesses), performance.now() * 1_000];
  const endsMs = performance.now() + sliceMs;
  let count = 0;
  const runClient = async () => {
    do {
      await ask(pickCopay());
      count++;
    } while (prepare === undefined && performance.now() < endsMs);
  };
  let usedUs: number[] = [];
  while (performance.now() < endsMs) {
    await prepare?.();
    const beforeUs = readClocksUs();
    await Promise.all(Array.from({ length: clients }, runClient));
    usedUs = readClocksUs().map((us, at) => (usedUs[at] ?? 0) + us - (beforeUs[at] ?? 0));
  }
  const [apiUs = 0, redisUs = 0, elasticsearchUs = 0, elapsedUs = 0] = usedUs.map((us) => us / count);
  const cpuUs = apiUs + redisUs + elasticsearchUs;
  return { cpuUs, apiUs, redisUs, elasticsearchUs, tookUs: elapsedUs * clients, perS: 1_000_000 / elapsedUs };
}
