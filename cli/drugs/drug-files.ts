/** Tells drug lists and RxTerms from the other files of an import, by their content. */
import { basename } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type Chunks, peek, toUtf8 } from '../../src/plan-files/sheets/decode.ts';
import { openZip } from '../../src/plan-files/sheets/zip.ts';
import type { ListFile } from './collect.ts';
import { type DrugOptions, type DrugSource, type DrugTarget, importDrugs } from './import-drugs.ts';
import { findRxTermsDelimiter, type NamesFile } from './rxterms.ts';

/** A drug's plans may come before its code, but they have the tier. */
const beginningBytes = 4_096;
const drugsJson = /^\s*\[\s*\{\s*"(?:rxnorm_id|drug_name|plans)"\s*:|^\s*\[\s*\{[^{}]*"rxnorm_id"\s*:/;

/** An HTML page, or a list that ends before its first property. */
const failedDownload = /^(?:<|\[[\s{]*(?:"\w*"?)?$)/;

/** Reads the files of plans first, because drug lists are kept only for known plans. Returns the exit code. */
export async function readWithDrugs<Target extends DrugTarget>(
  paths: readonly string[],
  options: DrugOptions & { readonly strict?: boolean },
  openTarget: () => Promise<Target>,
  readPlans: (paths: readonly string[], target?: Target) => Promise<number>,
): Promise<number> {
  const { drugs, others } = await sortFiles(paths);
  if (drugs?.listBatches === undefined && options.year !== undefined)
    throw new ExplainedError('--year works only with drug lists.');
  if (drugs === undefined) return await readPlans(paths);
  const target = await openTarget();
  const code = others.length === 0 ? 0 : await readPlans(others, target);
  if (options.signal.aborted || (options.strict && code !== 0)) return code;
  return Math.max(code, await importDrugs(drugs, target, options));
}

/** @returns `drugs` is undefined if there are none */
export async function sortFiles(
  paths: readonly string[],
): Promise<{ readonly drugs: DrugSource | undefined; readonly others: string[] }> {
  const lists: ListFile[] = [];
  const names: NamesFile[] = [];
  let others: string[] = [];
  const failed = new Map<string, ListFile>();
  for (const path of paths) {
    const before = lists.length + names.length;
    for (const file of await listContents(path)) {
      const beginning = await readBeginning(file.read());
      if (drugsJson.test(beginning) && /"(?:rxnorm_id|drug_name|drug_tier)"/.test(beginning))
        lists.push(file);
      else if (file.size === 0 || failedDownload.test(beginning.trim())) failed.set(path, file);
      // Besides the release, its archive has a file of the same columns with all that were ever retired.
      else if (findRxTermsDelimiter(beginning) && !/\/[^/]*archive[^/]*$/i.test(file.name)) names.push(file);
    }
    if (lists.length + names.length === before) others.push(path);
  }
  // Beside drug lists, such a file may be the other half of one. Reading it fails, which keeps the earlier lists.
  if (lists.length > 0) {
    lists.push(...failed.values());
    others = others.filter((path) => !failed.has(path));
  }
  if (names.length > 1)
    throw new ExplainedError(
      `${names.map(({ name }) => name).join(' and ')} are both RxTerms. Give only the newest.`,
    );
  const drugs: DrugSource = {
    names: names[0],
    listBatches: lists.length === 0 ? undefined : (insurers) => [{ insurers, files: lists }],
  };
  return { drugs: others.length === paths.length ? undefined : drugs, others };
}

export function toListFile(path: string, name = basename(path), changed?: string): ListFile {
  const { size, lastModified } = Bun.file(path);
  const date = new Date(Date.parse(changed ?? '') || lastModified).toISOString().slice(0, 10);
  return { name, date, size, read: () => Bun.file(path).stream() };
}

/** An archive with tables is left to the import of plans, so that none of them is skipped in silence. */
async function listContents(path: string): Promise<ListFile[]> {
  const file = toListFile(path);
  if ((await Bun.file(path).slice(0, 4).text()) !== 'PK\x03\x04') return [file];
  const entries = await openZip(Bun.file(path), file.name);
  if (entries.some((entry) => /\.csv$/i.test(entry.path))) return [];
  return entries
    .filter((entry) => /\.(?:json|txt)$/i.test(entry.path))
    .map(({ path: inner, size, read }) => ({ name: `${file.name}/${inner}`, date: file.date, size, read }));
}

/** Returns nothing for a file that is no text. The import of plans says what it is. */
async function readBeginning(source: Chunks): Promise<string> {
  const text = toUtf8(source);
  try {
    const { beginning } = await peek(text, (bytes) => bytes.length >= beginningBytes);
    return new TextDecoder().decode(beginning.subarray(0, beginningBytes));
  } catch (error) {
    if (error instanceof ExplainedError) return '';
    throw error;
  } finally {
    await text.return();
  }
}
