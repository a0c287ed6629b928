/**
 * A gzip file may have several members, as after `cat a.gz b.gz` (RFC 1952, section 2.2). The `DecompressionStream` of a
 * browser fails after the first, and does not say where that ended, so the members are told apart by their headers.
 * Compressed data looks like a header about once in 100 GB. The file is then refused as damaged, and never misread,
 * because each member must still end with its checksum.
 */

type Bytes = AsyncIterable<Uint8Array>;

const headerLength = 10;
const firstByte = 0x1f;

/** Yields the bytes of each member. Read one to its end before asking for the next. */
export async function* splitMembers(source: Bytes): AsyncGenerator<Bytes, void, undefined> {
  const parts = markBoundaries(source);
  let hasMore = true;
  async function* readMember(): Bytes {
    for (;;) {
      const { done, value } = await parts.next();
      hasMore = !done;
      if (done || value === 'boundary') return;
      yield value;
    }
  }
  while (hasMore) yield readMember();
}

async function* markBoundaries(source: Bytes): AsyncGenerator<Uint8Array | 'boundary', void, undefined> {
  let rest = new Uint8Array();
  for await (const chunk of source) {
    let bytes = new Uint8Array(rest.length + chunk.length);
    bytes.set(rest);
    bytes.set(chunk, rest.length);
    for (let at = findNextHeader(bytes); at !== -1; at = findNextHeader(bytes)) {
      yield bytes.subarray(0, at);
      yield 'boundary';
      bytes = bytes.subarray(at);
    }
    // The last bytes may be the beginning of a header.
    rest = bytes.slice(-headerLength);
    if (bytes.length > headerLength) yield bytes.subarray(0, -headerLength);
  }
  yield rest;
}

/** Looks from the second byte on. Returns -1 if there is no whole header. */
function findNextHeader(bytes: Uint8Array): number {
  let at = bytes.indexOf(firstByte, 1);
  while (at !== -1 && !isHeader(bytes.subarray(at, at + headerLength))) at = bytes.indexOf(firstByte, at + 1);
  return at;
}

function isHeader(bytes: Uint8Array): boolean {
  if (bytes.length < headerLength || bytes[1] !== 0x8b) return false;
  const [method, flags = 0] = bytes.subarray(2);
  const [level = 0, system = 0] = bytes.subarray(8);
  // The RFC numbers operating systems up to 13, and zlib writes 19 for macOS.
  return method === 8 && flags < 32 && [0, 2, 4].includes(level) && (system <= 19 || system === 255);
}
