import type { Search } from '../../es/client.ts';
import { type Indices, listForeign, listIndices } from '../../es/indices.ts';
import {
  describeNewer,
  isEarlierFormat,
  restoringDetail,
  restoringFormat,
  storeFormat,
} from '../../format.ts';
import { failpoint } from '../../lib/failpoint.ts';
import { Failure } from '../../lib/failure.ts';
import type { Store } from '../../store/connection.ts';
import { hasIdentity, identifyStore, readStoreId } from '../../store/identity.ts';
import { checkPersistence } from '../../store/persistence.ts';
import { readFormat, upgradeStore } from '../../store/upgrade.ts';
import { findWriteRefusal } from '../../store/write-refusal.ts';

/** Redis and Elasticsearch belong to different stores. An operator must correct this, or their data would be mixed. */
export class ForeignStoreError extends Error {
  override readonly name = 'ForeignStoreError';
}

/** The store has an earlier format, and keeps it for now, because this version could not run on it. */
export class PostponedUpgradeError extends Error {
  override readonly name = 'PostponedUpgradeError';

  constructor(format: number, reason: string, options?: ErrorOptions) {
    super(`The store keeps format ${format}, so the earlier version can still use it. ${reason}`, options);
  }
}

/** Throws `ForeignStoreError` if an index belongs to another store than `id`, or has a newer format. */
export function requireOwn(store: Store, indices: Indices, id: string | undefined): void {
  for (const [index, { format = 0 }] of indices) {
    if (format > storeFormat) throw new ForeignStoreError(describeNewer(`The index ${index}`, format));
  }
  const [foreign] = listForeign(indices, id);
  if (foreign === undefined) return;
  const [index, owner] = foreign;
  const { scope, state } = store.names;
  const which =
    id === undefined
      ? `This Redis is empty, but Elasticsearch has the index ${index} from the store ${owner}.`
      : `This Redis has the store ${id}, but Elasticsearch has the index ${index} from the store ${owner}.`;
  const loss =
    id === undefined
      ? ` If the Redis data is permanently lost, run: redis-cli HSETNX '${state}' store ${owner}`
      : '';
  throw new ForeignStoreError(
    `${which} Correct REDIS_URL or ELASTICSEARCH_URLS, or use a NAME_PREFIX other than ${scope}.${loss}`,
  );
}

/**
 * How long a successful check stays valid while Redis keeps its id. Listing the indices costs Elasticsearch about 5 ms
 * of CPU, and the index reconciler notices sooner if they belong to another store.
 */
const listEveryMs = 20_000;

/*
 * Checks that Redis and Elasticsearch belong to the same store. Redis has the store id in `state`, each index in
 * `_meta`.
 *
 * - Both have the same id: the normal case.
 * - Neither has an id: the store is new. A consumer creates the id, and then the indices.
 * - The ids differ: every process refuses to work.
 * - Only the indices have an id: this Redis has lost its data, or is the wrong one. A process that has seen matching
 *   ids before knows that the data is lost, and restores the id. A process that has just started refuses to work. So an
 *   operator is needed only if all processes stop at the same time.
 *
 * It also converts a store of an earlier format: at the start, or when Redis was restored from an old copy. The earlier
 * version cannot use the store afterward, so every check on which this version refuses to run comes first.
 */
export class StoreIdentity {
  readonly #store: Store;
  readonly #search: Search;
  readonly #findRefusal: () => string | undefined;
  #id: string | undefined;
  /** When the indices were last found to have this id. */
  #matchedMs = Number.NEGATIVE_INFINITY;

  /** @param findRefusal returns why the process would not run, for the checks that only its role makes */
  constructor(store: Store, search: Search, findRefusal: () => string | undefined = () => undefined) {
    this.#findRefusal = findRefusal;
    this.#store = store;
    this.#search = search;
  }

  /**
   * Returns the id of the store. For a new store, creates the id if `creates`, otherwise returns undefined. Throws
   * `ForeignStoreError`, `PostponedUpgradeError`, and the error of an unreachable engine.
   */
  async check(creates = false): Promise<string | undefined> {
    const isRecent = performance.now() - this.#matchedMs < listEveryMs;
    if (isRecent && (await hasIdentity(this.#store, this.#id))) return this.#id;
    const format = await this.#upgrade();
    if (format > storeFormat) throw new ForeignStoreError(describeNewer('The store in Redis', format));
    // Read Redis last. A new store's id is written there first, so a new index cannot seem to be another store's.
    const indices = await failpoint('identity.list', () => listIndices(this.#search));
    this.#id = await failpoint('identity.read', () => this.#resolveId(indices, creates));
    if (this.#id !== undefined) this.#matchedMs = performance.now();
    return this.#id;
  }

  /** Converts a store of an earlier format if every check passes. Returns the format of the store. */
  async #upgrade(): Promise<number> {
    const format = await readFormat(this.#store);
    if (format === restoringFormat) throw new Failure('unavailable', restoringDetail);
    if (!isEarlierFormat(format)) return format;
    const refusal = findWriteRefusal(await checkPersistence(this.#store))?.text ?? this.#findRefusal();
    if (refusal !== undefined) throw new PostponedUpgradeError(format, refusal);
    const indices = await listIndices(this.#search).catch((cause: unknown) => {
      const reason =
        'Elasticsearch has not listed its indices, which must belong to this store. To find out why, run `planbase doctor`.';
      throw new PostponedUpgradeError(format, reason, { cause });
    });
    requireOwn(this.#store, indices, (await readStoreId(this.#store)) ?? this.#id);
    return upgradeStore(this.#store);
  }

  async #resolveId(indices: Indices, creates: boolean): Promise<string | undefined> {
    const found = await readStoreId(this.#store);
    const id = found ?? this.#id;
    requireOwn(this.#store, indices, id);
    if (found !== undefined || (id === undefined && !creates)) return found;
    const stored = await identifyStore(this.#store, id ?? crypto.randomUUID());
    if (id !== undefined) this.#store.logger.error({ store: id }, 'redis came back empty, store id restored');
    return stored;
  }
}
