import type { ReadFile } from './folder.ts';
import { type HostOptions, readFromHost } from './host.ts';

/** A variable, so that bundlers for browsers leave the import alone. */
const fileSystem = 'node:fs/promises';

/** Returns a reader for a folder's path or URL. In a browser, a path is relative to the page. */
export function readFrom(source: string | URL, options?: HostOptions): ReadFile {
  const folder = String(source).replace(/[\\/](index\.html|planbase\.json)?$/, '');
  const page = (globalThis as { location?: { href: string } }).location?.href;
  if (page !== undefined || /^https?:\/\//i.test(folder)) {
    const url = new URL(source, page);
    url.pathname = url.pathname.replace(/\/(index\.html|planbase\.json)$|\/?$/, '/');
    return readFromHost(url, options);
  }
  return async (path) => {
    const { readFile }: typeof import('node:fs/promises') = await import(
      /* webpackIgnore: true */ /* @vite-ignore */ fileSystem
    );
    return await readFile(folder.startsWith('file:') ? new URL(`${folder}/${path}`) : `${folder}/${path}`);
  };
}
