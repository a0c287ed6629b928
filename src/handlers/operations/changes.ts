import { Json, problem } from '../../routes/answer.ts';
import type { Handlers } from '../../routes/generated/handlers.ts';
import { type Context, toCaller } from '../context.ts';
import { EventStream } from '../feed/event-stream.ts';
import { readItems } from '../feed/items.ts';
import { acquireSlot } from '../limits.ts';
import { decodePosition, encodePosition } from '../revision-names.ts';

/** `GET /v1/changes` */
export const changes: Handlers<Context>['changes'] = async (request, context) => {
  const { accept, query, headers, principal } = request;
  const { feed } = context;
  const caller = toCaller(context, principal);
  const lastEventId = headers['last-event-id'];
  const since =
    lastEventId === undefined
      ? decodePosition('since', query.since ?? encodePosition(0))
      : decodePosition('Last-Event-ID', lastEventId);
  if (accept === 'text/event-stream') {
    // Report an unknown position by status. Later errors are reported within the stream.
    const found = await feed.read(caller, since, { changes: 0, bytes: 0 });
    if (found.kind === 'future') return future();
    const slot = acquireSlot(context, 'event streams', request);
    const { body } = new EventStream({
      context,
      client: request,
      caller,
      since,
      hasChangeSets: query.hasChangeSets,
      onEnd: (reason) => {
        slot.dispose();
        context.counts.streamEnded(reason);
      },
    });
    return { status: 200, headers: { 'cache-control': 'no-store' }, type: accept, body };
  }
  const page = await readItems(feed, caller, since, query.limit, query.hasChangeSets);
  if ('kind' in page) return page.kind === 'future' ? future() : problem('too-old');
  const position = encodePosition(page.position);
  return {
    status: 200,
    headers: {
      'cache-control': 'no-store',
      link: `</v1/changes?since=${position}&limit=${query.limit}${query.hasChangeSets ? '&hasChangeSets=true' : ''}>; rel="next"`,
      'change-token': position,
    },
    type: 'application/json',
    body: new Json(`{"items":[${page.items.join(',')}]}`),
  };
};

function future() {
  return problem('malformed-parameter', {
    detail: 'This position is unknown. Send it exactly as it was returned.',
  });
}
