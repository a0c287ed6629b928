const lineFeed = 0x0a;

/** Yields the lines of a stream. Skips empty lines, and a last line that has no line feed. */
export async function* readLines(body: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  const reader = body.getReader();
  let begun: Uint8Array = new Uint8Array();
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      let rest = read.value;
      for (let end = rest.indexOf(lineFeed); end >= 0; end = rest.indexOf(lineFeed)) {
        if (begun.length + end > 0) yield join(begun, rest.subarray(0, end));
        begun = new Uint8Array();
        rest = rest.subarray(end + 1);
      }
      begun = join(begun, rest);
    }
  } finally {
    // Frees the connection if the caller stops early. A broken stream has thrown already.
    await reader.cancel().catch(() => {});
  }
}

function join(first: Uint8Array, second: Uint8Array): Uint8Array {
  if (first.length === 0) return second;
  const joined = new Uint8Array(first.length + second.length);
  joined.set(first);
  joined.set(second, first.length);
  return joined;
}
