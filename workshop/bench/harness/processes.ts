import { closeSync, existsSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withPriorityOf } from '../../../local/proc/priority.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import type { Place } from '../bench.ts';
import type { Order, Outcome } from './load.ts';

/** The folder of this checkout. */
export const ownRoot = join(import.meta.dir, '..', '..', '..');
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

const toBun = (root: string) => join(root, 'node_modules/.bin/bun');

/**
 * Starts a script that listens on API_PORT, and resolves when the path `probe` answers. Planbase's own processes need
 * `startRole`.
 */
export const startServer = (place: Place, name: string, args: readonly string[], probe: string) =>
  start(place, name, [toBun(ownRoot), ...args], probe, ownRoot);

/**
 * Starts a process of Planbase as `./dev up` does.
 *
 * @param root the checkout whose code, Bun, and settings for the collector it uses
 */
export async function startRole(
  place: Place,
  role: string,
  root = place.root,
  bunOptions: readonly string[] = [],
): Promise<Serving> {
  const env = { ...place.env, ...(await readCollectorVariables(role, root)) };
  const command = withPriorityOf(role, [toBun(root), ...bunOptions, 'src/main.ts', role]);
  return await start({ ...place, env }, root === ownRoot ? role : `other-${role}`, command, '/readyz', root);
}

export const startApi = (place: Place): Promise<Serving> => startRole(place, 'api');

async function readCollectorVariables(role: string, root: string) {
  const file = join(root, 'src/config/collector.ts');
  if (!existsSync(file))
    throw new ExplainedError(`${file} is missing, so its shipped settings are unknown. Name a later commit.`);
  const collector: typeof import('../../../src/config/collector.ts') = await import(file);
  return collector.toCollectorVariables(role);
}

/** Starts a process in a session of its own, with its output in a file. */
async function start(
  place: Place,
  name: string,
  command: readonly string[],
  probe: string,
  root: string,
): Promise<Serving> {
  const port = String(findFreePort());
  const log = join(place.logFolder, `bench-${name}-${port}.log`);
  const output = openSync(log, 'w');
  const child = Bun.spawn([...dependent, ...command], {
    cwd: root,
    detached: true,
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
