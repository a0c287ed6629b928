import type { Config } from '../config.ts';
import type { Engines } from '../engines.ts';
import { openSearch } from '../es/client.ts';
import { Failure } from '../lib/failure.ts';
import { createLogger } from '../lib/log.ts';
import { Names } from '../names.ts';
import { closeStore, openStore, type RedisAddress, type Store, untilReady } from '../store/connection.ts';
import { asFailure } from '../store/errors.ts';
import { RefusedDatabaseError } from '../store/refused-database.ts';

const connectMs = 10_000;
/**
 * The timeout of a command's requests to Elasticsearch, where a page of a scan may take long. It must stay far below
 * `index.gc_deletes`, the time for which the index remembers deletes.
 */
const searchTimeoutMs = 30_000;

/** Calls `work` with a connection to Redis, and closes it. Throws `Failure('unavailable')`. */
export async function withStore<T>(
  config: RedisAddress & Pick<Config, 'namePrefix'>,
  work: (store: Store) => Promise<T>,
): Promise<T> {
  // Commands report errors themselves, so the logger is silent.
  const store = openStore(config, createLogger('command', 'silent'), new Names(config.namePrefix));
  try {
    await untilReady(store.redis, connectMs).catch((error: unknown) => {
      if (!(error instanceof RefusedDatabaseError)) throw asFailure(error);
      throw new Failure('unavailable', `${error.message} ${error.remedy}`);
    });
    return await work(store);
  } finally {
    closeStore(store);
  }
}

/** Calls `work` with connections to Redis and Elasticsearch, and closes them. Throws `Failure('unavailable')`. */
export function withEngines<T>(
  config: RedisAddress & Pick<Config, 'elasticsearchUrls' | 'elasticsearchApiKey' | 'namePrefix'>,
  work: (engines: Engines) => Promise<T>,
): Promise<T> {
  return withStore(config, async (store) => {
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
  });
}
