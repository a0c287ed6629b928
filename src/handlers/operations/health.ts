import { Failure } from '../../lib/failure.ts';
import { problem } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import { checkReadiness } from '../../store/reads.ts';
import type { Context } from '../context.ts';

/** `GET /livez` */
export const getLiveness: Handlers<Context>['getLiveness'] = async () => ({
  status: 200,
  headers: {},
  body: { status: 'ok' },
});

/**
 * `GET /readyz`. Once ready, the process stays ready if Redis or Elasticsearch is down, because each of them can serve
 * some requests without the other.
 */
export const getReadiness: Handlers<Context>['getReadiness'] = async (_request, context) => {
  if (context.stopping.aborted) {
    const detail = 'This instance is shutting down; use another.';
    return problem('stopping', { detail, headers: { 'retry-after': 1 } });
  }
  await requireReady(context);
  return { status: 200, headers: {}, body: { status: 'ok' } };
};

/** Throws `Failure('unavailable')` with the reason why the process is not ready. */
export async function requireReady({
  store,
  identity,
  access,
}: Pick<Context, 'store' | 'identity' | 'access'>): Promise<void> {
  if (identity.refusal !== undefined) throw new Failure('unavailable', identity.refusal, { retryAfterS: 30 });
  await checkReadiness(store);
  if (access.refusal !== undefined) throw new Failure('unavailable', access.refusal, { retryAfterS: 2 });
}

/** `GET /metrics` */
export const getMetrics: Handlers<Context>['getMetrics'] = async (_request, { metrics }) => ({
  status: 200,
  body: await metrics.text(),
});
