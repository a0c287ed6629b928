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
 * answer, or `signal` is aborted. Once listening, call the returned function to release the lock for which other
 * starting processes wait. Throws if a process of another store listens there.
 */
export async function untilPortIsShareable(
  { hostname, port, readStore, isReady }: Joining,
  signal: AbortSignal,
): Promise<() => void> {
  const host = { '0.0.0.0': '127.0.0.1', '::': '[::1]' }[hostname] ?? hostname;
  for (; port !== 0 && !signal.aborted; await delay(pollMs, signal)) {
    const release = lockPort(port);
    if (release === undefined) continue;
    const metrics = await readMetrics(`http://${host}:${port}/metrics`);
    if (metrics === undefined) return release;
    const other = /^planbase_store_info\{store="([^"]+)"/m.exec(metrics)?.[1];
    // Read our store's id after the other process's, because a new store may have just been given its id.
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
 * Takes a lock, because two processes that start at the same time would both find the port free. Returns a function
 * that releases it, or undefined if another process holds it. The lock is an abstract Unix socket of Linux: like the
 * port, it belongs to the network namespace, and it disappears with the process.
 */
function lockPort(port: number): (() => void) | undefined {
  try {
    const socket = Bun.listen({ unix: `\0planbase-port-${port}`, socket: { data() {} } });
    return () => socket.stop(true);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'EADDRINUSE') return undefined;
    // Only Linux has abstract sockets. Elsewhere, go on without the lock.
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
    // Do not keep the connection alive, so that the next poll can reach another process on the port.
    const response = await fetch(url, {
      headers: { connection: 'close' },
      signal: AbortSignal.timeout(answerMs),
    });
    const text = await response.text();
    // Check that the answer comes from Planbase, because a proxy may answer instead.
    return text.includes('planbase_info{') ? text : undefined;
  } catch {
    return undefined;
  }
}
