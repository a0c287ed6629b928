import type { Handlers } from '../../routes/generated/handlers.ts';
import { readRevisionsAfter } from '../../store/feed/manifest.ts';
import { type Context, seesAllOrgs, toCaller } from '../context.ts';
import { decodeCursor, encodeCursor, toNext } from '../cursor.ts';
import { acquireSlot } from '../limits.ts';
import { encodePosition, revisionForm } from '../revision-names.ts';

const list = 'manifest';

/** `GET` and `HEAD /v1/manifest` */
export const getManifest: Handlers<Context>['getManifest'] = async (request, context) => {
  const { query, principal } = request;
  const after = query.cursor === undefined ? '0' : decodeCursor(list, query.cursor, revisionForm);
  using _slot = acquireSlot(context, 'searches', request);
  const { head, plans } = await readRevisionsAfter(
    context.store,
    toCaller(context, principal),
    after,
    query.limit + 1,
  );
  const showsOrgs = seesAllOrgs(context, principal);
  const items = plans
    .slice(0, query.limit)
    .map(({ org, ...plan }) => ({ ...plan, ...(showsOrgs && { _org: org }) }));
  const cursor = plans.length > items.length ? encodeCursor(list, `${items.at(-1)?.revision}`) : undefined;
  const next = toNext('/v1/manifest', query, cursor);
  return {
    status: 200,
    headers: { ...next.headers, 'change-token': encodePosition(head) },
    body: { items, ...next.members },
  };
};
