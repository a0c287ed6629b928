/** Undoes the compression of a response. `fetch` would unpack all that has arrived at once, however large it gets. */
import { pipeline, Readable, type Transform } from 'node:stream';
import { createBrotliDecompress, createUnzip } from 'node:zlib';

export const acceptedCodings = 'gzip, br';

const options = { chunkSize: 2 ** 18 };

/** Some servers send a file as it is stored, whatever was asked for. */
const decoders: ReadonlyMap<string, () => Transform> = new Map([
  ['gzip', () => createUnzip(options)],
  ['x-gzip', () => createUnzip(options)],
  ['deflate', () => createUnzip(options)],
  ['br', () => createBrotliDecompress(options)],
]);

const findDecoder = (headers: Headers) => decoders.get(headers.get('content-encoding')?.toLowerCase() ?? '');

export const isEncoded = (headers: Headers): boolean => findDecoder(headers) !== undefined;

/** Unpacks only as far as the caller reads. Throws if the compressed data is damaged or cut off. */
export function readBody({ headers, body }: Response): AsyncIterable<Uint8Array> | Iterable<Uint8Array> {
  const createDecoder = findDecoder(headers);
  if (createDecoder === undefined || body === null) return body ?? [];
  // The reader of the decoder gets any error.
  return pipeline(Readable.from(body), createDecoder(), () => {});
}
