/** What a restore must know about each kind of an organization's documents (`src/store/documents.ts`). */
import { type Check, checkCustomSchemas, checkSearchKeyRequest } from '../../routes/generated/validators.js';
import { schemaKind } from '../../store/schemas.ts';
import type { StoredKey } from '../../store/search-keys.ts';

interface DocumentKind {
  /** Checks the parsed document, to find what a newer version has added to it. */
  readonly check: Check;
  /** Returns the JSON to restore, for a kind that must not come back just as it was. */
  readonly toRestored?: (json: string) => string;
}

const searchKey: DocumentKind = {
  // A newer version may restrict a key in a way that this one would ignore.
  check(key) {
    // The cast is safe, because every version stores these three properties.
    const { createdAt: _at, createdBy: _by, confirmed: _confirmed, ...requested } = key as StoredKey;
    return checkSearchKeyRequest(requested);
  },
  // The key may have been revoked after the backup, so it comes back suspended.
  toRestored: (json) => JSON.stringify({ ...JSON.parse(json), confirmed: 0 } satisfies StoredKey),
};

const kinds = new Map<string, DocumentKind>([
  [schemaKind, { check: checkCustomSchemas }],
  ['search-key', searchKey],
]);

/** Returns undefined if this version does not know the kind. */
export const findDocumentKind = (name: string): DocumentKind | undefined =>
  kinds.get(name.split(':', 1)[0] ?? '');
