import { newId } from './retries.ts';

export interface ChangeOptions {
  /** The change set's name in the history. */
  readonly reason?: string | undefined;
  /** The person who asked for the change, such as a user of your portal. */
  readonly onBehalfOf?: string | undefined;
  /** Continues this change set. Default: a new one. */
  readonly id?: string | undefined;
}

const maxLength = 500;

/** Encodes any text as the contract's `HeaderText`. */
export const toHeaderText = (text: string): string =>
  encodeURIComponent([...text.replaceAll(/[\p{Cc}\p{Cs}]/gu, ' ')].slice(0, maxLength).join(''));

export const toAuthorHeaders = ({ reason, onBehalfOf }: ChangeOptions): Record<string, string> => ({
  ...(reason && { 'change-reason': toHeaderText(reason) }),
  ...(onBehalfOf && { 'on-behalf-of': toHeaderText(onBehalfOf) }),
});

/** Puts writes into one change set, and makes reads wait for them. */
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
