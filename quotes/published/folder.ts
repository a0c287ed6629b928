/** Reads the files of a published folder. A missing or damaged one is an error, never a market with fewer plans. */
import { toReason } from '../../src/lib/error-reason.ts';
import { Failure } from '../../src/lib/failure.ts';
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
export type ReadFile = (
  path: string,
  options?: { readonly skipsCache?: boolean },
) => Promise<Uint8Array<ArrayBuffer>>;

/** What a `ReadFile` throws if its host does not answer, which says nothing about the file. */
export class Outage extends Error {}

export class FolderFailure extends Failure {
  readonly kind: 'outage' | 'missing' | 'damaged' | 'newer-format';

  constructor(kind: FolderFailure['kind'], detail: string, cause?: unknown) {
    super('unavailable', detail, { cause });
    this.kind = kind;
  }
}

/** Is told the size of a file, in bytes. */
type OnRead = (size: number) => void;

export interface Folder {
  readonly manifest: Manifest;
  readonly contents: Contents;
  /** Throws `FolderFailure`. */
  read<Content>(name: FileName<Content>, onRead?: OnRead): Promise<Content>;
}

/**
 * Throws `FolderFailure`.
 *
 * @param known the folder as it was opened before, whose contents need not be read again
 */
export async function openFolder(readFile: ReadFile, known?: Folder): Promise<Folder> {
  const manifest = await readJson<Manifest | null>(readFile, manifestPath);
  if (typeof manifest?.format !== 'number' || typeof manifest.org !== 'string') throw damaged(manifestPath);
  if (manifest.format > folderFormat) {
    const detail = `These plans were published in format ${manifest.format}, and this version reads up to ${folderFormat}. Upgrade Planbase.`;
    throw new FolderFailure('newer-format', detail);
  }
  const read: Folder['read'] = (name, onRead) => readData(readFile, name, onRead);
  const isKnown = known !== undefined && known.manifest.contents === manifest.contents;
  return { manifest, contents: isKnown ? known.contents : await read(manifest.contents), read };
}

/** Throws `FolderFailure`. */
export async function readData<Content>(
  readFile: ReadFile,
  name: FileName<Content>,
  onRead?: OnRead,
): Promise<Content> {
  // So that no name can lead out of the folder.
  if (!isFileName(name)) throw damaged(manifestPath);
  return await readJson(readFile, toDataPath(name), name, onRead);
}

async function readJson<Content>(
  readFile: ReadFile,
  path: string,
  name?: string,
  onRead?: OnRead,
): Promise<Content> {
  async function read(skipsCache: boolean): Promise<Content> {
    const bytes = await readFile(path, { skipsCache }).catch((cause: unknown) => {
      throw unreadable(path, cause);
    });
    const content = await parse<Content>(bytes, path, name);
    onRead?.(bytes.length);
    return content;
  }
  // A cache may have kept what the host answered before the file was there: a 404, or its start page.
  return await read(false).catch((error: unknown) => {
    if (error instanceof FolderFailure && error.kind !== 'outage') return read(true);
    throw error;
  });
}

async function parse<Content>(bytes: Uint8Array<ArrayBuffer>, path: string, name?: string): Promise<Content> {
  // Browsers have no digests on pages without HTTPS. There, only a file that is no longer JSON is noticed.
  if (name !== undefined && globalThis.crypto?.subtle !== undefined && (await toFileName(bytes)) !== name)
    throw damaged(path);
  try {
    return JSON.parse(new TextDecoder().decode(bytes));
  } catch {
    throw damaged(path);
  }
}

function unreadable(path: string, cause: unknown): FolderFailure {
  const kind = cause instanceof Outage ? 'outage' : 'missing';
  const remedy =
    path === manifestPath
      ? 'Check that plans are published there.'
      : kind === 'outage'
        ? 'Try again later.'
        : 'Check that the whole folder is there.';
  const detail = `The published file ${path} cannot be read: ${toReason(cause)}. ${remedy}`;
  return new FolderFailure(kind, detail, cause);
}

const damaged = (path: string) =>
  new FolderFailure(
    'damaged',
    `The published file ${path} is damaged. Upload the folder again, or publish its plans again.`,
  );
