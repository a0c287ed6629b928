import { type Bounds, hasOtherRedis } from './bounds.ts';
import { refresh } from './search-index.ts';
import { initialState, type State } from './state.ts';

/** Paths of fields with a revision, version, horizon or score. */
const isNumber =
  /\.(revision|base|searchable|leaving|pending|failed|seedFrom|seedTo|version|seenVersion|horizon|found)[^.]*$/;

type Write = (state: State, bytes: Uint8Array) => void;
type Read = (state: State, text: string) => void;

/** Encodes states as texts with one character for each field. Equivalent states have the same text. */
export class Codec {
  readonly #bounds: Bounds;
  readonly #bytes: Buffer;
  readonly #renamed = new Uint8Array(256);
  /** The positions of all numbers. */
  readonly #numbers: readonly number[];
  /** The positions of the epoch, and of each plan's token: the present one, the saved one if any, and others. */
  readonly #tokens: readonly (readonly number[])[];
  readonly #consumerSize: number;
  readonly #historyConsumerSize: number;
  readonly #write: Write;
  readonly #read: Read;

  constructor(bounds: Bounds) {
    const fields = listFields(initialState(bounds)).filter(
      (path) => path !== '.top' && (hasOtherRedis(bounds) || !path.startsWith('.saved.')),
    );
    const count = (prefix: string): number => fields.filter((path) => path.startsWith(prefix)).length;
    this.#bounds = bounds;
    this.#bytes = Buffer.alloc(fields.length);
    const find = (pattern: RegExp) => [...fields.keys()].filter((i) => pattern.test(fields[i] ?? ''));
    this.#numbers = find(isNumber);
    const plans = Array.from({ length: bounds.plans }, (_, p) => find(new RegExp(`\\[${p}\\]\\.token$`)));
    this.#tokens = [find(/\.epoch$/), ...plans];
    this.#consumerSize = count('.consumers[0]');
    this.#historyConsumerSize = count('.historyConsumers[0]');
    // One statement for each field takes a fraction of the time of a loop over their names.
    const writes = fields.map((path, i) => `bytes[${i}] = state${path};`);
    const reads = fields.map((path, i) => `state${path} = text.charCodeAt(${i});`);
    this.#write = new Function('state', 'bytes', writes.join('')) as Write;
    this.#read = new Function('state', 'text', reads.join('')) as Read;
  }

  /** Reads a state into `state`. */
  decode(text: string, state: State): void {
    this.#read(state, text);
    state.top = 0;
    for (const position of this.#numbers) state.top = Math.max(state.top, text.charCodeAt(position));
  }

  encode(state: State): string {
    this.#fill(state);
    this.#renumber();
    const bytes = this.#bytes;
    const consumersFrom = bytes.length - this.#bounds.consumers * this.#consumerSize;
    sortRecords(bytes, consumersFrom, bytes.length, this.#consumerSize);
    const historyFrom = consumersFrom - this.#bounds.historyConsumers * this.#historyConsumerSize;
    sortRecords(bytes, historyFrom, consumersFrom, this.#historyConsumerSize);
    return bytes.toString('latin1');
  }

  /** Returns a deep copy with the same numbers, for readable traces. */
  copy(state: State): State {
    const copy = initialState(this.#bounds);
    this.#fill(state);
    this.decode(this.#bytes.toString('latin1'), copy);
    return copy;
  }

  #fill(state: State): void {
    if (!this.#bounds.refreshes)
      for (let slot = 1; slot <= state.generations.length; slot++) refresh(state, slot);
    const bytes = this.#bytes;
    this.#write(state, bytes);
    /*
     * Tokens and epochs are unique, and only compared with the current one. So three names are enough: the current one,
     * the one that another state of Redis has, and all others, which can never be current again.
     */
    for (const positions of this.#tokens) {
      const present = byteAt(bytes, positions[0]);
      const saved = hasOtherRedis(this.#bounds) ? byteAt(bytes, positions[1]) : 0;
      for (const position of positions) {
        const token = byteAt(bytes, position);
        if (token !== 0) bytes[position] = token === present ? 1 : token === saved ? 2 : 3;
      }
    }
  }

  /** Replaces numbers by 2, 4, 6 … in their order. */
  #renumber(): void {
    const bytes = this.#bytes;
    const renamed = this.#renamed;
    let last = 0;
    for (const position of this.#numbers) {
      // R + 1 must stay next to R, so R needs a number even if nothing else uses it.
      const number = byteAt(bytes, position) & ~1;
      renamed[number] = 1;
      if (number > last) last = number;
    }
    let next = 0;
    for (let number = 2; number <= last; number += 2) if (renamed[number] === 1) renamed[number] = next += 2;
    renamed[0] = 0;
    for (const position of this.#numbers) {
      const number = byteAt(bytes, position);
      bytes[position] = byteAt(renamed, number & ~1) + (number & 1);
    }
    renamed.fill(0, 0, last + 1);
  }
}

/** Lists the paths of all fields, such as `.redis.plans[0].tree`. */
function listFields(value: object, path = ''): string[] {
  return Object.entries(value).flatMap(([key, inner]) => {
    const below = path + (Array.isArray(value) ? `[${key}]` : `.${key}`);
    return typeof inner === 'number' ? below : listFields(inner, below);
  });
}

const byteAt = (bytes: Uint8Array, position = 0): number => bytes[position] ?? 0;

/** Sorts records of equal size: consumers are interchangeable, so their order does not matter. */
function sortRecords(bytes: Buffer, from: number, to: number, size: number): void {
  for (let record = from + size; record < to; record += size) {
    for (let place = record; place > from; place -= size) {
      const before = place - size;
      if (bytes.compare(bytes, before, place, place, place + size) >= 0) break;
      const kept = Buffer.from(bytes.subarray(before, place));
      bytes.copyWithin(before, place, place + size);
      bytes.set(kept, place);
    }
  }
}
