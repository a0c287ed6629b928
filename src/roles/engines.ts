import type { Config } from '../config.ts';
import type { Engines } from '../engines.ts';
import { openSearch } from '../es/client.ts';
import { describeEarlier, isEarlierFormat } from '../format.ts';
import { Failure } from '../lib/failure.ts';
import { createLogger } from '../lib/log.ts';
import { repeat, TryAgain } from '../lib/repeat.ts';
import { Names } from '../names.ts';
import { BarrierError, hasSentinels, NotReplicatedError, untilReplicated } from '../store/barrier.ts';
import { closeStore, openStore, type RedisAddress, type Store, untilReady } from '../store/connection.ts';
import { asFailure, isConnectionFault, lackedReplica, RefusedError } from '../store/errors.ts';
import { RefusedDatabaseError } from '../store/refused-database.ts';
import { pausePage } from '../store/sentinels/explain.ts';
import { Guard } from '../store/sentinels/guard.ts';
import { readFormat } from '../store/upgrade.ts';

const connectMs = 10_000;
/** How long to wait for a replica. A new group needs about five seconds. */
const firstCopyMs = 30_000;
const retryMs = 100;
/**
 * The timeout of a command's requests to Elasticsearch, where a page of a scan may take long. It must stay far below
 * `index.gc_deletes`, the time for which the index remembers deletes.
 */
const searchTimeoutMs = 30_000;

const noReplica =
  'No Redis replica follows the primary. A replica that has restarted gets its copy only while Planbase runs. For the cause, run `planbase doctor`.';

interface Needs {
  /** Whether the work is also right for a store of an earlier format. No command converts one. */
  readonly acceptsEarlierFormat?: boolean;
  /** Whether the command may be the first to use a new Redis with replicas, and must then let those get their copies. */
  readonly guards?: boolean;
}

/** Calls `work` with a connection to Redis, and closes it. Throws `Failure('unavailable')`. */
export async function withStore<T>(
  config: RedisAddress & Pick<Config, 'namePrefix'>,
  work: (store: Store) => Promise<T>,
  { acceptsEarlierFormat = false, guards = false }: Needs = {},
): Promise<T> {
  // Commands report errors themselves, so the logger is silent.
  const store = openStore(config, createLogger('command', 'silent'), new Names(config.namePrefix));
  const guard = guards ? new Guard(store) : undefined;
  try {
    await untilReady(store.redis, connectMs).catch((error: unknown) => {
      if (!(error instanceof RefusedDatabaseError)) throw asFailure(error);
      throw new Failure('unavailable', `${error.message} ${error.remedy}`);
    });
    if (guard !== undefined) await untilFollowed(store, guard);
    if (!acceptsEarlierFormat) await refuseEarlierFormat(store);
    return await work(store);
  } catch (error) {
    const isPaused =
      error instanceof Failure && (error.cause instanceof NotReplicatedError || lackedReplica(error.cause));
    throw isPaused && hasSentinels(store.redis)
      ? new Failure('unavailable', noReplica, { cause: error })
      : error;
  } finally {
    await guard?.stop();
    closeStore(store);
  }
}

/** Waits until Redis can confirm writes. */
async function untilFollowed({ redis }: Store, guard: Guard): Promise<void> {
  const endsMs = performance.now() + firstCopyMs;
  await repeat(async () => {
    try {
      await untilReady(redis, connectMs);
      return await untilReplicated(redis);
    } catch (error) {
      if (performance.now() >= endsMs || !mayPass(error))
        throw guard.pause
          ? new Failure('unavailable', `${guard.pause.text} See ${pausePage}.`)
          : asFailure(error);
      return new TryAgain(retryMs);
    }
  });
}

/** Whether to try again. A barrier that gives up also closes its connection, which the next attempt may still find. */
const mayPass = (error: unknown) =>
  error instanceof NotReplicatedError ||
  (error instanceof BarrierError && isConnectionFault(error.cause) && !(error.cause instanceof RefusedError));

async function refuseEarlierFormat(store: Store): Promise<void> {
  const format = await readFormat(store);
  if (!isEarlierFormat(format)) return;
  const remedy = 'Until the store is converted, run this command with the earlier version.';
  throw new Failure('unavailable', `Nothing was done. ${describeEarlier(format)} ${remedy}`);
}

/** Calls `work` with connections to Redis and Elasticsearch, and closes them. Throws `Failure('unavailable')`. */
export function withEngines<T>(
  config: RedisAddress & Pick<Config, 'elasticsearchUrls' | 'elasticsearchApiKey' | 'namePrefix'>,
  work: (engines: Engines) => Promise<T>,
  needs?: Needs,
): Promise<T> {
  return withStore(
    config,
    async (store) => {
      const search = openSearch(
        config.elasticsearchUrls,
        searchTimeoutMs,
        store.names,
        config.elasticsearchApiKey,
      );
      try {
        return await work({ store, search });
      } finally {
        await search.close();
      }
    },
    needs,
  );
}
