import { newId } from './retries.ts';

export interface ChangeOptions {
  /** The name under which the history shows the change set: a group of writes that can be undone together. */
  readonly reason?: string | undefined;
  /** The person who asked for the change, such as a user of your portal. */
  readonly onBehalfOf?: string | undefined;
  /** The ID of an existing change set to add the writes to. Default: a new ID. */
  readonly id?: string | undefined;
}

const maxLength = 500;

/** Encodes text for a header: replaces control characters, cuts it to `maxLength`, and percent-encodes it. */
export const toHeaderText = (text: string): string =>
  encodeURIComponent([...text.replaceAll(/[\p{Cc}\p{Cs}]/gu, ' ')].slice(0, maxLength).join(''));

export const toAuthorHeaders = ({ reason, onBehalfOf }: ChangeOptions): Record<string, string> => ({
  ...(reason && { 'change-reason': toHeaderText(reason) }),
  ...(onBehalfOf && { 'on-behalf-of': toHeaderText(onBehalfOf) }),
});

/** Provides the headers that put writes into one change set, and that make later reads see those writes. */
export class ChangeSet {
  readonly id: string;
  readonly #headers: Readonly<Record<string, string>>;
  #newest = 0;

  constructor({ id = newId(), reason, onBehalfOf }: ChangeOptions) {
    this.id = id;
    this.#headers = { 'change-set': id, ...toAuthorHeaders({ reason, onBehalfOf }) };
  }

  toHeaders(isRead: boolean): Readonly<Record<string, string>> {
    if (!isRead) return this.#headers;
    return this.#newest === 0 ? {} : { 'change-token': String(this.#newest) };
  }

  /** Remembers the highest `Change-Token`, because the responses to concurrent writes arrive in any order. */
  noteWrite({ headers }: Response): void {
    this.#newest = Math.max(this.#newest, Number(headers.get('change-token')));
  }
}
