import { once } from 'node:events';
import type { RoleState } from '../lib/health.ts';
import type { Logger } from '../lib/log.ts';
import type { Metrics } from '../metrics/metrics.ts';

/** Logs and metrics of a role. */
export interface Telemetry {
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** Returns the state of a role, which is `stopping` once `signal` is aborted. */
export function toState(isReady: boolean, signal: AbortSignal): RoleState {
  if (signal.aborted) return 'stopping';
  return isReady ? 'ready' : 'starting';
}

/** Logs that the process is ready, and tells systemd, if it has started the process and waits for it (sd_notify(3)). */
export function reportReady(logger: Logger, port: number): void {
  logger.info({ port }, 'ready');
  if (process.env['NOTIFY_SOCKET'] === undefined) return;
  const notify = Bun.spawn(['systemd-notify', '--ready'], { stdio: ['ignore', 'ignore', 'inherit'] });
  notify.unref();
}

/** Resolves when `signal` is aborted. */
export async function untilAborted(signal: AbortSignal): Promise<void> {
  if (!signal.aborted) await once(signal, 'abort');
}
