/** Finds optional tables that cannot be read. They count as missing, so that they do not stop the plans. */
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type CmsFile, type CmsKind, recognize } from '../../../files/plans/cms/kinds.ts';
import { readBatches } from '../../../files/sheets/header.ts';
import { nameTable } from '../../../files/sheets/row.ts';
import { openTables } from '../../../files/sheets/table.ts';
import { openZip } from '../../../files/sheets/zip.ts';
import { type NamedFile, nameOf } from '../../../files/text/decode.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { requireColumns } from '../../plan-files/cms/choose-files.ts';
import { findPlanYear } from '../../plan-files/cms/crosswalk.ts';

type Kind = CmsKind['name'];

const required: readonly Kind[] = ['Plan Attributes', 'Benefits and Cost Sharing', 'Rate', 'Service Area'];
const maxHeaderBytes = 65_536;

const listCmsFiles = async (file: NamedFile): Promise<CmsFile[]> =>
  ((await openTables(file)) ?? []).flatMap((table) => recognize(table) ?? []);

/** Throws an ExplainedError unless an import can read the file of an optional table. */
export async function checkOptionalFile(file: NamedFile): Promise<void> {
  const found = await listCmsFiles(file);
  if (found.length === 0 || found.some(({ kind }) => required.includes(kind.name)))
    throw new ExplainedError(`${nameOf(file)} does not have the expected columns.`);
  for (const each of found) await checkTable(each);
}

async function checkTable(file: CmsFile): Promise<void> {
  const { table, kind, header, columns } = file;
  if (!('isSkipped' in kind)) requireColumns(file);
  if (kind.name === 'Plan ID Crosswalk') findPlanYear(file);
  let hasRows = false;
  for await (const rows of readBatches(table, { row: header.row, columns })) {
    hasRows ||= rows.length > 0;
    // A sheet has no stray quote or other encoding further down, and the landscape file's has 9 million cells.
    if (hasRows && table.sheet !== undefined) return;
  }
  if (!hasRows && !('isSkipped' in kind)) throw new ExplainedError(`${nameTable(table)} has no rows.`);
}

export interface Archive {
  /** What to import. The first has the plans. */
  readonly paths: readonly string[];
  readonly unreadable: readonly {
    readonly name: string;
    readonly kind: Kind | undefined;
    readonly reason: string;
  }[];
}

/**
 * A state-based exchange has required and optional tables in one archive. If an optional one cannot be read, the others
 * are unpacked beside the archive, and take its place.
 */
export async function openArchive(path: string): Promise<Archive> {
  const whole = { paths: [path], unreadable: [] };
  if ((await findFault(checkArchive(path))) === undefined) return whole;
  const paths: string[] = [];
  const unreadable: Archive['unreadable'][number][] = [];
  for (const each of await unpack(path)) {
    const kind = await findKind(each);
    if (kind === 'Plan Attributes') paths.unshift(each);
    else if (kind !== undefined && required.includes(kind)) paths.push(each);
    else {
      const reason = await findFault(checkOptionalFile(Bun.file(each)));
      if (reason === undefined) paths.push(each);
      else unreadable.push({ name: basename(each), kind, reason });
    }
  }
  // Otherwise, an unreadable table may be a required one, and the import says what is wrong with it.
  const kinds = await Promise.all(paths.map(findKind));
  return required.every((kind) => kinds.includes(kind)) ? { paths, unreadable } : whole;
}

const isNamedNetwork = (name: string): boolean => /network/i.test(basename(name));

async function checkArchive(path: string): Promise<void> {
  for (const table of (await openTables(Bun.file(path))) ?? []) {
    const file = recognize(table);
    if (file === undefined && isNamedNetwork(table.file))
      throw new ExplainedError('The networks have other columns.');
    if (file !== undefined && !required.includes(file.kind.name)) await checkTable(file);
  }
}

/** Returns why a check fails; undefined if it passes. */
export const findFault = (check: Promise<void>): Promise<string | undefined> =>
  check.then(
    () => undefined,
    (error: unknown) => (error instanceof ExplainedError ? error.message : Promise.reject(error)),
  );

/** Returns the paths of the tables. Each has a folder of its own, so that the archive's paths decide nothing. */
async function unpack(path: string): Promise<string[]> {
  const root = `${path}.tables`;
  await rm(root, { recursive: true, force: true });
  const paths: string[] = [];
  for (const entry of await openZip(Bun.file(path), basename(path))) {
    const name = basename(entry.path);
    if (!/^[^.~].*\.(?:csv|tsv|txt|xlsx)$/i.test(name)) continue;
    const folder = join(root, String(paths.length + 1));
    await mkdir(folder, { recursive: true });
    await writeFile(join(folder, name), entry.read());
    paths.push(join(folder, name));
  }
  return paths;
}

/** Recognizes a table that cannot be opened by its first line, or else by its name. */
async function findKind(path: string): Promise<Kind | undefined> {
  const file = Bun.file(path);
  const [line = ''] = (await file.slice(0, maxHeaderBytes).text()).split(/[\r\n]/, 1);
  const [found] = await listCmsFiles(file)
    .catch(() => listCmsFiles(new File([line], 'header')))
    .catch(() => []);
  return found?.kind.name ?? (isNamedNetwork(path) ? 'Network' : undefined);
}
