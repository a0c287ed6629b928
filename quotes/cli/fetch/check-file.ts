import { openZip } from '../../../files/sheets/zip.ts';
import { Absence } from './download.ts';

/** Throws unless a downloaded file can be what its name says: a server may answer 200 with an error page. */
export async function checkFile(path: string, name: string): Promise<void> {
  const file = Bun.file(path);
  if (file.size === 0) throw new Error('the file is empty');
  const beginning = await file.slice(0, 1_024).text();
  if (beginning.trimStart().startsWith('<')) {
    const title = /<title>\s*([^<]{1,80})/i.exec(beginning)?.[1]?.replaceAll(/\s+/g, ' ').trim();
    throw new Absence(`the server sent a web page instead${title ? `, titled "${title}"` : ''}`);
  }
  if (!name.endsWith('.zip')) return;
  // An entry compares its size and checksum at its end.
  for (const entry of await openZip(file, 'the archive')) for await (const _ of entry.read());
}
