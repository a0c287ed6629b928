/**
 * Follows the editions of a published folder. The reader has one current edition, and each answer is calculated from a
 * single one. It reads the manifest again before an answer if the last look was minutes ago, and at once if a file is
 * missing or damaged; if that finds another edition, the answer starts over. While the host is down, the current edition
 * stays. There are no timers between answers, so a reader needs no closing.
 */
import { Cache } from './cache.ts';
import { type Folder, FolderFailure, openFolder, type ReadFile } from './folder.ts';
import { PublishedMarkets } from './markets.ts';
import { canShareDownloads } from './runtime.ts';

export interface ReaderOptions {
  /** The most memory that is kept between answers. */
  readonly maxBytes?: number | undefined;
  /** Stays with the first edition, for a report that takes many answers. */
  readonly isPinned?: boolean;
  /** Called when another edition replaces the current one. */
  readonly onEdition?: () => void;
}

interface Edition {
  readonly folder: Folder;
  readonly cache: Cache;
}

const defaultMaxBytes = 128 * 2 ** 20;
const lookEveryMs = 5 * 60_000;
/** How long a routine look at the manifest may hold up an answer. */
const patienceMs = 2_000;

export class Reader {
  readonly #readFile: ReadFile;
  readonly #options: ReaderOptions;
  #current: Edition | undefined;
  /** Whether the site has moved on to a format that this version cannot read, so that the current prices are old. */
  #isSuperseded = false;
  #looking: Promise<Edition> | undefined;
  #lookedAtMs = 0;
  #looksBegun = 0;
  #newestLookDone = 0;

  constructor(readFile: ReadFile, options: ReaderOptions = {}) {
    this.#readFile = readFile;
    this.#options = options;
  }

  /** The current edition. Undefined until one has been opened. */
  get folder(): Folder | undefined {
    return this.#current?.folder;
  }

  /** Reads the manifest now. Throws `Failure`. */
  async refresh(): Promise<Folder> {
    return (await this.#look()).folder;
  }

  /** Runs `work`, perhaps twice. Throws `Failure`, or what `work` throws. */
  async answer<Answer>(work: (markets: PublishedMarkets) => Promise<Answer>): Promise<Answer> {
    const edition = await this.#open();
    try {
      return await this.#run(edition, work);
    } catch (error) {
      if (!(error instanceof FolderFailure) || error.kind === 'outage' || this.#options.isPinned) throw error;
      // Another answer may have found the new edition already.
      if (this.#current?.cache === edition.cache) await this.#look().catch(() => {});
      const next = await this.#open();
      if (next.cache === edition.cache) throw error;
      return await this.#run(next, work);
    }
  }

  async #run<Answer>({ folder, cache }: Edition, work: (markets: PublishedMarkets) => Promise<Answer>) {
    try {
      return await work(new PublishedMarkets(folder, cache));
    } finally {
      cache.trim(this.#options.maxBytes ?? defaultMaxBytes);
    }
  }

  async #open(): Promise<Edition> {
    if (this.#current !== undefined && !this.#options.isPinned) {
      // A clock can also be set back.
      const ageMs = Math.abs(Date.now() - this.#lookedAtMs);
      if (ageMs >= lookEveryMs) await waitAtMost(patienceMs, this.#look());
      else if (this.#looking && ageMs < patienceMs) await waitAtMost(patienceMs - ageMs, this.#looking);
    }
    if (this.#current !== undefined && !this.#isSuperseded) return this.#current;
    return await (this.#looking ?? this.#look());
  }

  #look(): Promise<Edition> {
    this.#lookedAtMs = Date.now();
    const looking = this.#readEdition().finally(() => {
      if (this.#looking === looking) this.#looking = undefined;
    });
    if (canShareDownloads) this.#looking = looking;
    return looking;
  }

  async #readEdition(): Promise<Edition> {
    const look = ++this.#looksBegun;
    const folder = await openFolder(this.#readFile, this.folder).catch((error: unknown) => {
      if (error instanceof FolderFailure && error.kind === 'newer-format') this.#isSuperseded = true;
      throw error;
    });
    const before = this.#current;
    // A slow response must not bring back an earlier edition.
    if (before !== undefined && look < this.#newestLookDone) return before;
    const isSame = before?.folder.manifest.contents === folder.manifest.contents;
    const edition = { folder, cache: isSame ? before.cache : new Cache() };
    [this.#current, this.#newestLookDone, this.#isSuperseded] = [edition, look, false];
    if (before !== undefined && !isSame) this.#options.onEdition?.();
    return edition;
  }
}

/** Never rejects. */
function waitAtMost(ms: number, work: Promise<unknown>): Promise<void> {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      resolve();
    };
    const timer = setTimeout(end, ms);
    work.then(end, end);
  });
}
