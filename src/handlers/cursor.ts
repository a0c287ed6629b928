import { Failure } from '../lib/failure.ts';

const digestBytes = 6;

/** Returns an opaque cursor for a position in a list. It is valid for this list only. */
export function encodeCursor(list: string, position: string): string {
  return Buffer.concat([digest(list, position), Buffer.from(position)]).toString('base64url');
}

/**
 * Returns the position in a cursor. Throws `Failure('malformed-parameter')` for a cursor of another list. Clients could
 * forge a cursor, so the position must also match `form`.
 */
export function decodeCursor(list: string, cursor: string, form: RegExp): string {
  const bytes = Buffer.from(cursor, 'base64url');
  const position = bytes.subarray(digestBytes).toString();
  if (encodeCursor(list, position) !== cursor || !form.test(position)) throw foreignCursor();
  return position;
}

export const foreignCursor = (): Failure =>
  new Failure('malformed-parameter', 'The cursor belongs to another list. Start over without one.');

/** Like `decodeCursor`, for a position that is a list in JSON. The caller must check its values. */
export function decodeValues(list: string, cursor: string): unknown[] {
  const position = decodeCursor(list, cursor, /^\[.{1,2048}\]$/su);
  try {
    return JSON.parse(position);
  } catch {
    throw foreignCursor();
  }
}

/**
 * Returns the `cursor` property for a response's body, and the `Link` header (RFC 8288) to the next page, which is the
 * same request with this cursor. Both objects are empty on the last page.
 */
export function toNext(path: string, query: Readonly<Record<string, unknown>>, cursor: string | undefined) {
  if (cursor === undefined) return { members: {}, headers: {} };
  const parameters = new URLSearchParams();
  for (const [name, value] of Object.entries({ ...query, cursor })) {
    for (const each of [value].flat()) if (each !== undefined) parameters.append(name, String(each));
  }
  return { members: { cursor }, headers: { link: `<${path}?${parameters}>; rel="next"` } };
}

function digest(list: string, position: string): Buffer {
  const hash = new Bun.CryptoHasher('sha256').update(JSON.stringify([list, position])).digest();
  return Buffer.from(hash).subarray(0, digestBytes);
}
