/** What releases have written: their published folders, and the lists of clients that their pages saved. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const toRecordedPath = (kind: 'folders' | 'clients', name: string) =>
  join(import.meta.dir, kind, `${name}.json.gz`);

export const readRecorded = (kind: 'folders' | 'clients', name: string) =>
  JSON.parse(new TextDecoder().decode(Bun.gunzipSync(readFileSync(toRecordedPath(kind, name)))));

/** Never replaces a recording. */
export const writeRecorded = (kind: 'folders' | 'clients', name: string, value: object) =>
  writeFileSync(toRecordedPath(kind, name), Bun.gzipSync(JSON.stringify(value)), { flag: 'wx' });

export function writeFiles(folder: string, files: Record<string, string>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

/** A day on which brokers renew into the plan year of the recorded folders. */
export const renewalDay = new Date(2025, 10, 27, 12);
