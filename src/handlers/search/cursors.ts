import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Principal } from '../../auth/principal.ts';
import type { PagePosition } from '../../es/search-documents.ts';
import { canonical } from '../../lib/json/canonical.ts';
import type { SharedLimit } from '../../limits/shared-limit.ts';
import type { Caller } from '../../store/commit.ts';
import { tooMany, tooManyInTotal } from '../too-many.ts';
import type { Schemas } from './compilation.ts';

/** The position at which a page of a search begins. */
export interface Cursor extends PagePosition {
  /** The caller's slot that holds the point in time. */
  readonly slotId: string;
}

/** The caller and search that a cursor is bound to. */
export interface CursorOwner {
  readonly principal: Principal;
  readonly caller: Caller;
  readonly request: Schemas['SearchRequest'];
}

const signatureBytes = 32;

/** Returns the cursor as a signed, opaque text. */
export function sealCursor(key: Buffer, owner: CursorOwner, cursor: Cursor): string {
  const payload = Buffer.from(JSON.stringify(cursor));
  return Buffer.concat([sign(key, owner, payload), payload]).toString('base64url');
}

/** Returns the cursor in a text; undefined unless `sealCursor` created it with this key, for this search and caller. */
export function openCursor(key: Buffer, owner: CursorOwner, text: string): Cursor | undefined {
  const bytes = Buffer.from(text, 'base64url');
  // Accept only one spelling: the decoder ignores invalid characters.
  if (bytes.length <= signatureBytes || bytes.toString('base64url') !== text) return undefined;
  const payload = bytes.subarray(signatureBytes);
  if (!timingSafeEqual(bytes.subarray(0, signatureBytes), sign(key, owner, payload))) return undefined;
  // Signed, so made by `sealCursor`.
  return JSON.parse(payload.toString()) as Cursor;
}

function sign(key: Buffer, { principal, caller, request }: CursorOwner, payload: Buffer): Buffer {
  const { cursor: _cursor, ...search } = request;
  const owner = [principal.issuer, principal.subject, caller.org ?? null, caller.all, canonical(search)];
  return createHmac('sha256', key).update(JSON.stringify(owner)).update('\n').update(payload).digest();
}

/** How long the pages of a search can be read, from the first one on. */
export const cursorLifetimeMs = 300_000;

/**
 * Limits the points in time that this process has opened, because each keeps files of the index open. A slot is
 * released after the last page, or when the cursor expires.
 */
export class OpenCursors {
  readonly #limit: SharedLimit;
  readonly #slots = new Map<string, DisposableStack>();

  constructor(limit: SharedLimit) {
    this.#limit = limit;
  }

  get size(): number {
    return this.#limit.total;
  }

  /** Takes a slot and returns its id. Throws like `acquireSlot`. */
  open(caller: string): string {
    const slot = this.#limit.acquire(caller);
    if (slot === 'caller') throw tooMany('paged searches', this.#limit.bounds.maxPerCaller);
    if (slot === 'total') throw tooManyInTotal('paged searches');
    const slotId = crypto.randomUUID();
    const timer = setTimeout(() => this.close(slotId), cursorLifetimeMs);
    timer.unref();
    slot.defer(() => clearTimeout(timer));
    this.#slots.set(slotId, slot);
    return slotId;
  }

  /** Releases a slot, if this process has it. */
  close(slotId: string): void {
    this.#slots.get(slotId)?.dispose();
    this.#slots.delete(slotId);
  }
}
