/** Reads the files of a published folder. A missing or damaged one is an error, never a market with fewer plans. */
import { toReason } from '../lib/error-reason.ts';
import { Failure } from '../lib/failure.ts';
import {
  type Contents,
  type FileName,
  folderFormat,
  isFileName,
  type Manifest,
  manifestPath,
  toDataPath,
  toFileName,
} from './format.ts';

/** Returns a file by its path in the folder. */
export type ReadFile = (path: string) => Promise<Uint8Array<ArrayBuffer>>;

export interface Folder {
  readonly manifest: Manifest;
  readonly contents: Contents;
  /** Throws `Failure('unavailable')`. */
  read<Content>(name: FileName<Content>): Promise<Content>;
}

/** Throws `Failure('unavailable')`. */
export async function openFolder(readFile: ReadFile): Promise<Folder> {
  const manifest = await readJson<Manifest | null>(readFile, manifestPath);
  if (typeof manifest?.format !== 'number' || typeof manifest.org !== 'string') throw damaged(manifestPath);
  if (manifest.format > folderFormat) {
    const detail = `These plans were published in format ${manifest.format}, and this version reads up to ${folderFormat}. Upgrade Planbase, or reload the page.`;
    throw new Failure('unavailable', detail);
  }
  const read = <Content>(name: FileName<Content>) => readData(readFile, name);
  return { manifest, contents: await read(manifest.contents), read };
}

/** Throws `Failure('unavailable')`. */
export async function readData<Content>(readFile: ReadFile, name: FileName<Content>): Promise<Content> {
  // So that no name can lead out of the folder.
  if (!isFileName(name)) throw damaged(manifestPath);
  return await readJson(readFile, toDataPath(name), name);
}

async function readJson<Content>(readFile: ReadFile, path: string, name?: string): Promise<Content> {
  const bytes = await readFile(path).catch((cause: unknown) => {
    const remedy =
      name === undefined
        ? 'Check that plans are published there.'
        : 'If the plans were updated, open them again.';
    throw new Failure(
      'unavailable',
      `The published file ${path} cannot be read: ${toReason(cause)}. ${remedy}`,
      { cause },
    );
  });
  // Browsers have no digests on pages without HTTPS. There, only a file that is no longer JSON is noticed.
  if (name !== undefined && globalThis.crypto?.subtle !== undefined && (await toFileName(bytes)) !== name)
    throw damaged(path);
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    throw damaged(path);
  }
}

const damaged = (path: string) =>
  new Failure(
    'unavailable',
    `The published file ${path} is damaged. Upload the folder again, or publish its plans again.`,
  );

/** A stalled download must not hold up its quotes forever. */
const downloadTimeoutMs = 120_000;

/** @param url of the folder, with a final slash */
export const readFromHost =
  (url: URL): ReadFile =>
  async (path) => {
    // Only the manifest changes under its name.
    const cache = path === manifestPath ? 'no-cache' : 'default';
    const signal = AbortSignal.timeout(downloadTimeoutMs);
    const response = await fetch(new URL(path, url), { cache, referrerPolicy: 'no-referrer', signal });
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    return new Uint8Array(await response.arrayBuffer());
  };
