import { BlobWriter, ZipWriter } from '@zip.js/zip.js';

export async function pack(
  entries: readonly (readonly [path: string, content: ReadableStream])[],
): Promise<Blob> {
  const zip = new ZipWriter(new BlobWriter(), { useWebWorkers: false });
  for (const [path, content] of entries) await zip.add(path, content);
  return await zip.close();
}
