import { delay } from '../lib/delay.ts';
import type { Metrics } from '../metrics/metrics.ts';

/*
 * API processes of one store may listen on the same port: the kernel distributes the connections. So a new process can
 * take over from an old one without a refused connection. But a process of another store would answer a part of the
 * requests with its own plans.
 */
const pollMs = 200;
const answerMs = 1_000;

/** Returns the id of the store of this process; undefined if it has none yet. Throws if Redis is unreachable. */
type ReadStore = () => Promise<string | undefined>;

/** Registers the metric by which an API process tells others to which store it belongs. */
export function measureStore(metrics: Metrics, readStore: ReadStore): void {
  let known: string | undefined;
  metrics.snapshot(async () => {
    known = (await readStore().catch(() => undefined)) ?? known;
    return known;
  }, [
    {
      name: 'planbase_store_info',
      help: 'Always 1; the label is the id of the store.',
      of: (store) => [[{ store }, 1]],
    },
  ]);
}

interface Joining {
  readonly hostname: string;
  readonly port: number;
  readonly readStore: ReadStore;
  isReady(): Promise<boolean>;
}

/**
 * Resolves when this process may listen on the port: at once if it is free, otherwise when the process is ready to
 * answer, or `signal` is aborted. Call the returned function after that: until then, other processes wait. Throws if a
 * process of another store listens there.
 */
export async function untilPortIsShareable(
  { hostname, port, readStore, isReady }: Joining,
  signal: AbortSignal,
): Promise<() => void> {
  const host = { '0.0.0.0': '127.0.0.1', '::': '[::1]' }[hostname] ?? hostname;
  for (; port !== 0 && !signal.aborted; await delay(pollMs, signal)) {
    const release = claim(port);
    if (release === undefined) continue;
    const metrics = await readMetrics(`http://${host}:${port}/metrics`);
    if (metrics === undefined) return release;
    const other = /^planbase_store_info\{store="([^"]+)"/m.exec(metrics)?.[1];
    // Read afterwards, because a new store may just have got its id.
    const own = (await isReady()) ? await readOwn(readStore) : undefined;
    if (own !== undefined && (other === undefined || other === own.id)) return release;
    release();
    if (own === undefined) continue;
    throw new Error(
      `Port ${port} of ${hostname} belongs to the API of another store (${other}); this one is ${own.id ?? 'new'}. Set API_PORT to another port, or correct REDIS_URL or NAME_PREFIX.`,
    );
  }
  return () => {};
}

/**
 * Two processes that start at the same time would both find the port free, so only one at a time may look and listen.
 * Returns undefined while it is another one. Linux has such a socket without a file in each network, as it has the port,
 * and removes it with the process.
 */
function claim(port: number): (() => void) | undefined {
  try {
    const socket = Bun.listen({ unix: `\0planbase-port-${port}`, socket: { data() {} } });
    return () => socket.stop(true);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EADDRINUSE') return undefined;
    // Other systems have no such sockets.
    return () => {};
  }
}

/** Returns undefined if Redis is unreachable. */
function readOwn(readStore: ReadStore): Promise<{ readonly id: string | undefined } | undefined> {
  return readStore().then(
    (id) => ({ id }),
    () => undefined,
  );
}

/** Returns the metrics of an API process that listens there; undefined if there is none, or it does not answer. */
async function readMetrics(url: string): Promise<string | undefined> {
  try {
    // Each new connection may reach another process.
    const response = await fetch(url, {
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(answerMs),
    });
    const text = await response.text();
    // A proxy may answer instead.
    return text.includes('planbase_info{') ? text : undefined;
  } catch {
    return undefined;
  }
}
