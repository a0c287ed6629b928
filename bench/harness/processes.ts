import { closeSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Place } from '../bench.ts';
import type { Order, Outcome } from './load.ts';

/** The folder of this checkout. */
export const ownRoot = join(import.meta.dir, '..', '..');
const startTimeoutMs = 20_000;
/** On a fast machine, cached reads exceed the default limit on requests. */
const settings = { NODE_ENV: 'production', LOG_LEVEL: 'info', REQUESTS_PER_ORG: '1000000000' };

/** The kernel kills the process when the benchmark ends for any reason. */
const dependent = ['setpriv', '--pdeathsig', 'KILL', '--'];

/** A running server. */
export interface Serving {
  readonly pid: number;
  /** `http://127.0.0.1:PORT` */
  readonly url: string;
}

/**
 * Starts a server that listens on API_PORT or HEALTH_PORT, as in production: it logs to a file. Resolves when the path `probe` answers.
 *
 * @param root the checkout whose code and Bun it runs
 */
export async function startServer(
  place: Place,
  name: string,
  command: readonly string[],
  probe: string,
  root = ownRoot,
): Promise<Serving> {
  const port = String(findFreePort());
  const log = join(place.logFolder, `bench-${name}-${port}.log`);
  const output = openSync(log, 'w');
  const child = Bun.spawn([...dependent, join(root, 'node_modules/.bin/bun'), ...command], {
    cwd: root,
    env: { ...process.env, ...settings, ...place.env, API_PORT: port, HEALTH_PORT: port },
    stdio: ['ignore', output, output],
  });
  closeSync(output);
  place.started.defer(async () => {
    child.kill('SIGTERM');
    await child.exited;
  });
  const url = `http://127.0.0.1:${port}`;
  const endsMs = performance.now() + startTimeoutMs;
  while (!(await isReady(url + probe))) {
    if (child.exitCode !== null || performance.now() > endsMs)
      throw new Error(`${name} does not answer:\n${readFileSync(log, 'utf8').slice(-2_000)}`);
    await Bun.sleep(50);
  }
  return { pid: child.pid, url };
}

export const startApi = (place: Place, root = ownRoot): Promise<Serving> =>
  startServer(place, root === ownRoot ? 'api' : 'other-api', ['src/main.ts', 'api'], '/readyz', root);

function isReady(url: string): Promise<boolean> {
  return fetch(url, { keepalive: false }).then(
    ({ ok }) => ok,
    () => false,
  );
}

function findFreePort(): number {
  const probe = Bun.listen({ hostname: '127.0.0.1', port: 0, socket: { data() {} } });
  probe.stop(true);
  return probe.port;
}

/** Sends the requests of an order. Rejects if a response has another status than the order requires. */
export type Load = (order: Order) => Promise<Outcome>;

/** Starts the load generator, a process of its own. */
export function startLoad({ started }: Place): Load {
  let onReport: ((report: Outcome | { readonly error: string }) => void) | undefined;
  const child = Bun.spawn([...dependent, process.execPath, join(import.meta.dir, 'load.ts')], {
    cwd: ownRoot,
    stdio: ['ignore', 'inherit', 'inherit'],
    ipc: (report) => onReport?.(report),
  });
  void child.exited.then(() => onReport?.({ error: 'the load generator has died' }));
  started.defer(async () => {
    child.kill();
    await child.exited;
  });
  return async (order) => {
    const { promise, resolve } = Promise.withResolvers<Outcome | { readonly error: string }>();
    onReport = resolve;
    child.send(order);
    const report = await promise;
    if ('error' in report) throw new Error(report.error);
    return report;
  };
}
