import type { Metrics } from '../metrics/metrics.ts';
import { withValidHost } from './request-url.ts';

/**
 * The state of a process: `starting` until all servers that it needs, such as Redis, have been reachable, `stopping`
 * while it finishes its work after a signal.
 */
export type RoleState = 'starting' | 'ready' | 'stopping';

/** The media type that the contract declares for `/metrics`. */
const metricsType = 'text/plain; version=0.0.4';

/**
 * Serves /livez, /readyz and /metrics on `hostname:port`, for roles without an API. Returns a function that stops the
 * server.
 *
 * @param findReason returns why the process is not ready now, if it knows
 */
export function serveHealth(
  hostname: string,
  port: number,
  state: () => RoleState,
  metrics: Metrics,
  findReason: () => string | undefined | Promise<string | undefined> = () => undefined,
): () => Promise<void> {
  const server = Bun.serve({
    hostname,
    port,
    async fetch(request) {
      switch (new URL(withValidHost(request.url)).pathname) {
        case '/livez':
          return Response.json({ status: 'ok' });
        case '/readyz': {
          const now = state();
          return Response.json(
            {
              status: now === 'ready' ? 'ok' : now,
              detail: now === 'starting' ? await findReason() : undefined,
            },
            { status: now === 'ready' ? 200 : 503 },
          );
        }
        case '/metrics':
          return new Response(await metrics.text(), { headers: { 'content-type': metricsType } });
        default:
          return new Response(null, { status: 404 });
      }
    },
  });
  return () => server.stop(true);
}
