import { createCipheriv, createDecipheriv, createHmac, randomBytes } from 'node:crypto';
import type { Principal } from '../../auth/principal.ts';
import type { PagePosition } from '../../es/search-documents.ts';
import { canonical } from '../../lib/json/canonical.ts';
import { anonymous, type SharedLimit } from '../../limits/shared-limit.ts';
import type { Caller } from '../../store/caller.ts';
import { tooMany, tooManyInTotal } from '../too-many.ts';
import type { Schemas } from './compilation.ts';

/** The position at which a page of a search begins. */
export interface Cursor extends PagePosition {
  /** Identifies the slot in `OpenCursors` that keeps Elasticsearch's point in time open. */
  readonly slotId: string;
}

/** The caller and search that a cursor is bound to. */
export interface CursorOwner {
  readonly principal: Principal;
  readonly caller: Caller;
  readonly request: Schemas['SearchRequest'];
}

/** The ID of a scroll or a point in time is bound to the word `scroll` or `pit` instead of a search body. */
type Owner = CursorOwner | (Omit<CursorOwner, 'request'> & { readonly request: 'scroll' | 'pit' });

const algorithm = 'aes-256-gcm';
const nonceBytes = 12;
const authTagLength = 16;

/**
 * Returns the cursor as an encrypted text. Nobody may read it: Elasticsearch's ID of a point in time counts the searches
 * of all organizations, and the rest shows a search and the values of a hit.
 */
export function sealCursor(key: Buffer, owner: Owner, cursor: Cursor): string {
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv(algorithm, deriveKey(key, owner), nonce, { authTagLength });
  const encrypted = Buffer.concat([cipher.update(JSON.stringify(cursor)), cipher.final()]);
  return Buffer.concat([nonce, encrypted, cipher.getAuthTag()]).toString('base64url');
}

/** Returns the cursor in a text; undefined unless `sealCursor` created it with this key, for this search and caller. */
export function openCursor(key: Buffer, owner: Owner, text: string): Cursor | undefined {
  const bytes = Buffer.from(text, 'base64url');
  // Accept only one spelling: the decoder ignores invalid characters.
  if (bytes.length <= nonceBytes + authTagLength || bytes.toString('base64url') !== text) return undefined;
  const decipher = createDecipheriv(algorithm, deriveKey(key, owner), bytes.subarray(0, nonceBytes), {
    authTagLength,
  });
  decipher.setAuthTag(bytes.subarray(-authTagLength));
  const decrypted = decipher.update(bytes.subarray(nonceBytes, -authTagLength));
  try {
    decipher.final();
  } catch {
    return undefined;
  }
  // The authentication tag is valid, so `sealCursor` has written this text.
  return JSON.parse(decrypted.toString()) as Cursor;
}

/**
 * Returns a key for one caller and search, so that a cursor opens for no other. Each such key also encrypts far fewer
 * than the 2³² texts that random nonces allow (NIST SP 800-38D, section 8.3).
 */
function deriveKey(key: Buffer, { principal, caller, request }: Owner): Buffer {
  const {
    cursor: _cursor,
    closeCursor: _closeCursor,
    ...search
  } = typeof request === 'string' ? { kind: request } : request;
  const owner = [principal.issuer, principal.subject, caller.org ?? null, caller.all, canonical(search)];
  return createHmac('sha256', key).update(JSON.stringify(owner)).digest();
}

/** How long the pages of a search can be read, from the first one on. */
export const cursorLifetimeMs = 300_000;

/** How long a client whose response was lost can ask for the last page again. */
const finishedLifetimeMs = 60_000;

const howToClose =
  'These include scrolls and points in time. Close each one that you no longer read, also when you leave a loop early: ' +
  'a scroll with DELETE /v1/elastic/_search/scroll, a point in time with DELETE /v1/elastic/_pit, ' +
  'and a cursor of POST /v1/search with closeCursor. Otherwise, retry when one has expired.';

interface Slot {
  readonly id: string;
  readonly caller: string;
  readonly resources: DisposableStack;
  expiry?: Timer;
}

/**
 * Limits the points in time that this process has opened, because each keeps files of the index open. A slot is:
 *
 * open       From the first page on, until the cursor expires. Each page of a scroll renews that time.
 * exhausted  A scroll has served its last hit, but not its empty page. Like an open slot, unless a new search needs it.
 * finished   The last page has been served. The point in time stays for a minute, unless a new search needs the slot.
 * closed     The slot and its point in time are released.
 */
export class OpenCursors {
  readonly #limit: SharedLimit;
  readonly #slots = new Map<string, Slot>();
  /** The finished slots, in the order in which they were finished. */
  readonly #finished = new Set<Slot>();
  /** The exhausted slots, in the order in which they were exhausted. */
  readonly #exhausted = new Set<Slot>();

  constructor(limit: SharedLimit) {
    this.#limit = limit;
  }

  /** The number of slots in use, without the finished and exhausted ones, which a new search can take over. */
  get size(): number {
    return this.#limit.total - this.#finished.size - this.#exhausted.size;
  }

  /** Takes a slot and returns its id. Throws like `acquireSlot`. */
  open(caller: string): string {
    this.#makeRoom(caller);
    const resources = this.#limit.acquire(caller);
    if (resources === 'caller')
      throw tooMany(
        'paged searches',
        this.#limit.bounds.maxPerCaller,
        caller.startsWith(anonymous),
        howToClose,
      );
    if (resources === 'total') throw tooManyInTotal('paged searches');
    const slot: Slot = { id: crypto.randomUUID(), caller, resources };
    this.#slots.set(slot.id, slot);
    resources.defer(() => clearTimeout(slot.expiry));
    this.renew(slot.id, cursorLifetimeMs);
    return slot.id;
  }

  has(slotId: string): boolean {
    return this.#slots.has(slotId);
  }

  /** Calls `release` when the slot is closed, for whatever reason. */
  onClose(slotId: string, release: () => void): void {
    this.#slots.get(slotId)?.resources.defer(release);
  }

  /** Lets an open slot last this long from now on, if this process has it. */
  renew(slotId: string, lifetimeMs: number): void {
    const slot = this.#slots.get(slotId);
    if (slot === undefined || this.#finished.has(slot)) return;
    clearTimeout(slot.expiry);
    slot.expiry = setTimeout(() => this.close(slotId), lifetimeMs).unref();
  }

  /** Marks an open slot as exhausted, if this process has it. */
  exhaust(slotId: string): void {
    const slot = this.#slots.get(slotId);
    if (slot === undefined || this.#finished.has(slot) || this.#exhausted.has(slot)) return;
    this.#exhausted.add(slot);
    slot.resources.defer(() => this.#exhausted.delete(slot));
  }

  /** Marks a slot as finished, if this process has it. */
  finish(slotId: string): void {
    const slot = this.#slots.get(slotId);
    if (slot === undefined || this.#finished.has(slot)) return;
    this.#exhausted.delete(slot);
    this.#finished.add(slot);
    slot.resources.defer(() => this.#finished.delete(slot));
    this.#closeAfter(slot, finishedLifetimeMs);
  }

  /** Releases a slot, if this process has it. */
  close(slotId: string): void {
    this.#slots.get(slotId)?.resources.dispose();
    this.#slots.delete(slotId);
  }

  #closeAfter({ id, resources }: Slot, delayMs: number): void {
    const timer = setTimeout(() => this.close(id), delayMs);
    timer.unref();
    resources.defer(() => clearTimeout(timer));
  }

  /**
   * Closes the oldest finished slots that count toward a limit which the caller has reached. Exhausted slots come after
   * those, because their clients may still have to repeat a page with hits.
   */
  #makeRoom(caller: string): void {
    for (const slot of [...this.#finished, ...this.#exhausted]) {
      const reached = this.#limit.exhausted(caller);
      if (reached === undefined) return;
      // Anonymous callers share a smaller total limit. If only that limit is reached, only closing their slots helps.
      const isFull = this.#limit.total >= this.#limit.bounds.maxTotal;
      const countsInTotal = isFull || slot.caller.startsWith(anonymous);
      if (reached === 'caller' ? slot.caller === caller : countsInTotal) this.close(slot.id);
    }
  }
}
