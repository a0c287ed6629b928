/** The ways in which the benchmark `search` asks one question, and the measurement of each. */
import type { Place } from './bench.ts';
import { cpuUsOfProcesses, listPidsOf } from './harness/cpu.ts';
import { type Serving, startApi } from './harness/processes.ts';
import type { Shape } from './search-catalogs.ts';

export interface Contender {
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

/** Starts an API process of each checkout, all on one store. */
export const startApis = (place: Place, roots: readonly string[], namePrefix: string): Promise<Serving[]> =>
  Promise.all(
    roots.map((root) => startApi({ ...place, env: { ...place.env, NAME_PREFIX: namePrefix } }, root)),
  );

/** Begins with one contender for each API. */
export function listContenders(
  place: Place,
  apis: readonly Serving[],
  index: string,
  shape: Shape,
): Contender[] {
  const headers = { authorization: `Bearer ${place.token}` };
  const throughApi = (name: Contender['name'], { url, pid }: Serving, toRequest: Shape['toRequest']) => ({
    name,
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
    send(`${nodes[sentCount++ % nodes.length]}/${index}/_search`, {}, toRequest(copay));
  const isList = typeof toRequest(0) === 'string';
  return [
    ...apis.map((api, at) => throughApi(at === 0 ? 'here' : 'other commit', api, toRequest)),
    ...(toPathQuery && apis[0] ? [throughApi('here, by path', apis[0], toPathQuery)] : []),
    ...(isList ? [] : [{ name: 'plain join' as const, ask: askDirectly }]),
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
  { apiPid, ask }: Omit<Contender, 'name'>,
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
