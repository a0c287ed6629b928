/** The operations for scrolls and points in time under `/v1/elastic`. */
import type { Requests } from '../../routes/generated/handlers.ts';
import type { Schemas } from '../compiler/compilation.ts';
import { closePages } from '../compiler/paging.ts';
import type { Context } from '../context.ts';
import { readOptions } from '../elastic/options.ts';
import { readBody, readOrRefuse, respond, toRefusal } from '../elastic/respond.ts';
import { answerScroll } from '../elastic/scrolls.ts';
import { readDurationMs, type SnapshotKind, seal, unseal, withNewSnapshot } from '../elastic/snapshots.ts';
import { listItems } from '../elastic/translation.ts';

const maxClosed = 100;

/** `POST /v1/elastic/_search/scroll` */
export const continueScroll = (request: Requests['continueScroll'], context: Context) =>
  respond<Schemas['PlanSearchResult']>(request, context, async (reader) => {
    const { scroll_id, scroll = request.query.scroll } = readOrRefuse((translation) =>
      readOptions(translation, readBody(request), '', ['scroll_id', 'scroll']),
    );
    const snapshot = await unseal(reader, 'scroll', scroll_id, '/scroll_id');
    return answerScroll(reader, {
      ...snapshot,
      keepAliveMs: readDurationMs(scroll, '/scroll', snapshot.keepAliveMs),
    });
  });

/** `POST /v1/elastic/plans/_pit` */
export const openPointInTime = (request: Requests['openPointInTime'], context: Context) =>
  respond<Schemas['OpenedSnapshot']>(request, context, (reader) => {
    if (Object.keys(readBody(request)).length > 0)
      throw toRefusal([
        { pointer: '', detail: 'must be empty; write keep_alive in the URL, and filter in each search' },
      ]);
    return withNewSnapshot(
      reader,
      readDurationMs(request.query.keep_alive, 'keep_alive'),
      async (snapshot) => {
        // Elasticsearch opens a point in time on all shards, or not at all. So every shard can be reported as
        // successful.
        const { shards } = context.search;
        const _shards = { total: shards, successful: shards, skipped: 0, failed: 0 };
        return { outline: { id: await seal(reader, 'pit', snapshot), _shards }, warnings: [] };
      },
    );
  });

/** @param name the property of the body that has the IDs */
const createCloseHandler =
  (kind: SnapshotKind, name: string) => (request: Requests['closeScroll'], context: Context) =>
    respond<Schemas['ClosedSnapshots']>(request, context, async (reader) => {
      const options = readOrRefuse((translation) => readOptions(translation, readBody(request), '', [name]));
      const given = options[name] ?? null;
      if (Array.isArray(given) && given.length > maxClosed)
        throw toRefusal([{ pointer: `/${name}`, detail: `must have at most ${maxClosed} IDs` }]);
      const snapshots = await Promise.all(
        listItems(given, `/${name}`).map(({ value, at }) => unseal(reader, kind, value, at)),
      );
      for (const snapshot of snapshots) await closePages(context, snapshot);
      return { outline: { succeeded: true, num_freed: snapshots.length }, warnings: [] };
    });

/** `DELETE /v1/elastic/_search/scroll` */
export const closeScroll = createCloseHandler('scroll', 'scroll_id');

/** `DELETE /v1/elastic/_pit` */
export const closePointInTime = createCloseHandler('pit', 'id');
