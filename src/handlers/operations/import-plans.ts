import { Failure } from '../../lib/failure.ts';
import { disconnected } from '../../lib/in-turns.ts';
import { ownerOf } from '../../limits/shared-limit.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import type { Context } from '../context.ts';
import { Body } from '../imports/body.ts';
import { LineWriter } from '../imports/line-writer.ts';
import { readAhead } from '../imports/read-ahead.ts';
import { answerLines } from '../imports/window.ts';
import { acquireSlot } from '../limits.ts';
import { prefersReadAhead, prefersRemovedCustom } from '../preferences.ts';
import { requireOwnStore, requireUnrefusedWrites, toAuthor } from '../writes.ts';

/** Redis syncs concurrent writes to disk together: 256 lines in flight are 50 % faster than 64. */
const inFlight = { lines: 256, bytes: 2 * 1_048_576 };
/** Limits for `Prefer: read-ahead`. No line is in flight yet, so the memory reserved for `inFlight` covers these. */
const ahead = { lines: 1_000, bytes: inFlight.bytes };

/** `POST /v1/imports` */
export const importPlans: Handlers<Context>['importPlans'] = async (request, context) => {
  const { body, query, headers, principal } = request;
  requireOwnStore(context);
  await requireUnrefusedWrites(context);
  const slot = acquireSlot(context, 'imports', request);
  const reservation = context.bodies.open(ownerOf(principal));
  if (!reservation.grow(inFlight.bytes + context.bodyBytes)) {
    slot.dispose();
    const detail = 'Too many imports and request bodies are in flight. Wait for some to finish, then retry.';
    throw new Failure('unavailable', detail, { retryAfterS: 1 });
  }
  const incoming = new Body(body.getReader(), context.bodyBytes, context.streamIdleMs, context.closing);
  const countsRemovedCustom = prefersRemovedCustom(headers.prefer);
  const writer = new LineWriter({
    context,
    principal,
    author: toAuthor(context, request),
    existing: query.existing,
    countsRemovedCustom,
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
  const readFirstLines = async () => {
    try {
      const lines = await readAhead(incoming.lines(), ahead);
      request.signal.throwIfAborted();
      return lines;
    } catch {
      // Only a lost connection makes the body fail. Free the slot here, because no response stream exists yet to do so.
      await end();
      throw disconnected();
    }
  };
  const readsAhead = prefersReadAhead(headers.prefer);
  const answers = answerLines(
    readsAhead ? await readFirstLines() : incoming.lines(),
    writer.write,
    end,
    inFlight,
    context.importHeartbeatMs,
    query.hasToken ? writer.token : undefined,
  );
  const applied = [
    ...(readsAhead ? ['read-ahead'] : []),
    ...(countsRemovedCustom ? ['count-removed-custom'] : []),
  ].join(', ');
  return { status: 200, headers: applied ? { 'preference-applied': applied } : {}, body: answers };
};
