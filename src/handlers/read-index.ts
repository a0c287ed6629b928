/**
 * The guard around a read of the search index. Elasticsearch gives no sign that an index lacks plans because it is
 * being refilled from Redis, or lacks fields because an earlier version has filled it. And a rebuild or a rollback can
 * switch to another index at any moment. So the guard records what a read relies on, and checks that both before and
 * after the read.
 */
import type { Search } from '../es/client.ts';
import { currentForms, type EntryForms, earlierForms } from '../es/entry-forms.ts';
import { type CountBounds, type FieldGroup, fieldGroups } from '../es/indexed-fields.ts';
import type { PagePosition } from '../es/search-documents.ts';
import { Failure } from '../lib/failure.ts';
import type { Context } from './context.ts';

interface ReadScope {
  /** The organization whose plans are read; undefined for all organizations. */
  readonly org: string | undefined;
  readonly bounds: CountBounds;
  /** The snapshot to read instead of the live index. Its fields were checked when it was opened, and cannot change. */
  readonly snapshot?: PagePosition | undefined;
}

/**
 * The fields that a read needs, as the client named them, grouped by the release that began to index them. A
 * `Compilation` has this shape.
 */
type UsedFields = { readonly [Group in FieldGroup]?: ReadonlySet<string> };

/**
 * Before a read, Redis is asked whether the index is complete. That check is skipped if another read has made it within
 * this time, and found no refill. The check after the read is never skipped.
 */
const recentMs = 100;

/**
 * Runs `read`, and repeats it once if the index has changed under it. Throws `Failure('unavailable')` if the result
 * could lack plans, or if the index changes again.
 */
export async function readIndex<Result>(
  { refills, search }: Pick<Context, 'refills' | 'search'>,
  scope: ReadScope,
  read: (index: IndexRead) => Promise<Result>,
): Promise<Result> {
  for (const isRepeat of [false, true]) {
    if (isRepeat) search.countFallback('repeated-read');
    const confirmComplete = await refills.requireComplete(scope.org, recentMs);
    const index = new IndexRead(search, scope);
    let isValid = false;
    try {
      const result = await read(index);
      await confirmComplete();
      isValid = await index.isUnchanged();
      if (isValid) return result;
    } finally {
      if (!isValid) index.onDiscard?.();
    }
  }
  throw new Failure('unavailable', 'The search index has just been replaced. Retry.', { retryAfterS: 1 });
}

/** Records which newer fields one read relies on. Its methods throw `Failure('unavailable')`. */
export class IndexRead {
  /** A read that opens a snapshot sets this to close it. It is called if the read fails or is repeated. */
  onDiscard: (() => void) | undefined;
  readonly #search: Search;
  readonly #scope: ReadScope;
  readonly #epoch: string | undefined;
  readonly #reliedOn = new Set<FieldGroup>();
  #forms: EntryForms | undefined;

  constructor(search: Search, scope: ReadScope) {
    this.#search = search;
    this.#scope = scope;
    this.#epoch = search.fields.readEpoch();
  }

  /** Throws unless every plan has been indexed with these fields. */
  async require(used: UsedFields): Promise<void> {
    if (this.#scope.snapshot !== undefined) return;
    const unchecked = fieldGroups.filter((group) => used[group]?.size && !this.#reliedOn.has(group));
    const lacking = await this.#search.fields.listLacking(unchecked, this.#scope.bounds);
    if (lacking.length > 0) {
      const names = new Set(lacking.flatMap((group) => [...(used[group] ?? [])]));
      const detail =
        `The search index lacks ${[...names].join(', ')} for this search, because an earlier version of Planbase ` +
        'filled it. Retry after an operator has rebuilt the index.';
      throw new Failure('unavailable', detail, { retryAfterS: 30, reason: 'index of another version' });
    }
    for (const group of unchecked) this.#reliedOn.add(group);
  }

  /**
   * Returns the index fields to search for custom values: the current ones, unless some plan was indexed by 1.5.0 or
   * earlier.
   */
  async chooseForms(): Promise<EntryForms> {
    if (this.#forms !== undefined) return this.#forms;
    const { snapshot, bounds } = this.#scope;
    const isCurrent = snapshot?.hasEntryForms ?? (await this.#search.fields.hasNow('entryForms', bounds));
    if (isCurrent) this.#reliedOn.add('entryForms');
    else this.#search.countFallback('earlier-entry-forms');
    this.#forms = isCurrent ? currentForms : earlierForms;
    return this.#forms;
  }

  /**
   * Whether everything that the read has relied on still holds. Asks Elasticsearch only during a rebuild, or if the
   * index is empty.
   */
  async isUnchanged(): Promise<boolean> {
    if (this.#scope.snapshot !== undefined) return true;
    const { fields } = this.#search;
    // The epoch changes whenever the set of active indices does. Any search may have used optional fields that speed it
    // up, and those are known to exist only within one epoch.
    if (this.#epoch !== undefined && this.#epoch !== fields.readEpoch()) return false;
    return (await fields.listLacking([...this.#reliedOn], this.#scope.bounds)).length === 0;
  }
}
