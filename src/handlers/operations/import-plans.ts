import { Failure } from '../../lib/failure.ts';
import { ownerOf } from '../../limits/shared-limit.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { Context } from '../context.ts';
import { Body } from '../imports/body.ts';
import { LineWriter } from '../imports/line-writer.ts';
import { answerLines } from '../imports/window.ts';
import { acquireSlot } from '../limits.ts';
import { parsePreferences } from '../preferences.ts';
import { requireOwnStore, toAuthor } from '../writes.ts';

/** Redis syncs concurrent writes to disk together: 256 lines in flight are 50 % faster than 64. */
const inFlight = { lines: 256, bytes: 2 * 1_048_576 };

/** `POST /v1/imports` */
export const importPlans: Handlers<Context>['importPlans'] = async (request, context) => {
  const { body, query, headers, principal } = request;
  requireOwnStore(context);
  const slot = acquireSlot(context, 'imports', request);
  const reservation = context.bodies.open(ownerOf(principal));
  if (!reservation.grow(inFlight.bytes + context.bodyBytes)) {
    slot.dispose();
    const detail = 'Too many imports and request bodies are in flight. Wait for some to finish, then retry.';
    throw new Failure('unavailable', detail, { retryAfterS: 1 });
  }
  const incoming = new Body(body.getReader(), context.bodyBytes, context.streamIdleMs, context.closing);
  const { strict } = parsePreferences(headers.prefer);
  const writer = new LineWriter({
    context,
    principal,
    author: toAuthor(context, request),
    existing: query.existing,
    strict,
    isIdle: () => incoming.cut === 'idle',
  });
  const end = async () => {
    try {
      await incoming.close();
    } finally {
      // Lines in flight are still in memory after their client has disconnected.
      await writer.settled();
      reservation.release();
      slot.dispose();
    }
  };
  const answers = answerLines(
    incoming.lines(),
    writer.write,
    end,
    inFlight,
    context.importHeartbeatMs,
    query.hasToken ? writer.token : undefined,
  );
  return { status: 200, headers: strict ? { 'preference-applied': 'handling=strict' } : {}, body: answers };
};
