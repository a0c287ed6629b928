/** Tells drug lists and RxTerms, the National Library of Medicine's names of drugs, from files of plans. */
import { hasQuotes } from '#add-on/installed.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { sayNeedsQuotes } from '../../src/lib/not-installed.ts';
import { openZip, type ZipEntry } from '../sheets/zip.ts';
import { type Chunks, type NamedFile, nameOf, peek, readChunks, toUtf8 } from '../text/decode.ts';
import { beginningBytes } from './other-files.ts';

/** A file, or one in an archive. */
export interface Content extends Pick<ZipEntry, 'size' | 'read'> {
  readonly name: string;
}

const drugsJson = /^\s*\[\s*\{\s*"(?:rxnorm_id|drug_name|plans)"\s*:|^\s*\[\s*\{[^{}]*"rxnorm_id"\s*:/;

export const isDrugList = (beginning: string): boolean =>
  drugsJson.test(beginning) && /"(?:rxnorm_id|drug_name|drug_tier)"/.test(beginning);

const rxTermsColumns = ['RXCUI', 'GENERIC_RXCUI', 'DISPLAY_NAME', 'STRENGTH', 'IS_RETIRED'];

/** A release has `|`, and a spreadsheet saves it with another delimiter. Returns undefined for any other file. */
export function findRxTermsDelimiter(beginning: string): string | undefined {
  const [header = ''] = beginning
    .trimStart()
    .toUpperCase()
    .split(/[\r\n]/, 1);
  return ['|', ',', ';', '\t'].find((delimiter) => {
    const columns = header.split(delimiter).map((name) => name.replaceAll('"', '').trim());
    return rxTermsColumns.every((name) => columns.includes(name));
  });
}

/** What operating systems add to an archive, and what people do. */
const extras = /(?:^|\/)(?:\.|thumbs\.db|readme|license)[^/]*$/i;

/** Lists nothing of an archive with tables, which is left to the import of plans, so that none is skipped in silence. */
export async function listContents(file: NamedFile): Promise<Content[]> {
  const name = nameOf(file);
  if ((await file.slice(0, 4).text()) !== 'PK\x03\x04')
    return [{ name, size: file.size, read: () => readChunks(file) }];
  const entries = await openZip(file, name);
  const has = (ending: RegExp) => entries.some((entry) => ending.test(entry.path));
  if (has(/\.csv$/i) || !has(/\.(?:json|txt|html?)(?:\.gz)?$/i)) return [];
  return entries
    .filter((entry) => !extras.test(entry.path))
    .map(({ path, size, read }) => ({ name: `${name}/${path}`, size, read }));
}

/** Returns undefined for a file that is no text. */
export async function readBeginning(source: Chunks): Promise<string | undefined> {
  const text = toUtf8(source);
  try {
    const { beginning } = await peek(text, (bytes) => bytes.length >= beginningBytes);
    return new TextDecoder().decode(beginning.subarray(0, beginningBytes));
  } catch (error) {
    if (error instanceof ExplainedError) return undefined;
    throw error;
  } finally {
    await text.return();
  }
}

export const isAboutDrugs = (beginning: string): boolean =>
  isDrugList(beginning) || findRxTermsDelimiter(beginning) !== undefined;

/** Returns the first file, also inside an archive, whose beginning `fits`. */
export async function findContent(
  files: readonly NamedFile[],
  fits: (beginning: string) => boolean,
): Promise<{ readonly name: string; readonly beginning: string } | undefined> {
  for (const file of files)
    for (const { name, read } of await listContents(file)) {
      const beginning = (await readBeginning(read())) ?? '';
      if (fits(beginning)) return { name, beginning };
    }
  return undefined;
}

/** @throws {ExplainedError} if a file is a drug list or RxTerms, which must not be read as plans */
export async function refuseDrugFiles(files: readonly NamedFile[]): Promise<void> {
  const found = await findContent(files, isAboutDrugs);
  if (found === undefined) return;
  const advice = hasQuotes
    ? 'Import it with the command planbase import.'
    : sayNeedsQuotes('An import of drugs');
  throw new ExplainedError(`${found.name} lists drugs, not plans. ${advice}`);
}
