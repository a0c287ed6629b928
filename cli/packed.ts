/** Compresses the plans that a command holds in memory, so that those of a whole country fit. */

/** Returns a copy, because the library's result can be a view of a far larger buffer. */
export const pack = (text: string | Uint8Array): Uint8Array =>
  new Uint8Array(Bun.zstdCompressSync(text, { level: 1 }));

export const unpack = (bytes: Uint8Array): string => Bun.zstdDecompressSync(bytes).toString();
