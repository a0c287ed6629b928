/** Tells drug lists and RxTerms from the other files of an import, by their content. */

import { basename } from 'node:path';
import { refuseYear } from '../../../cli/import/reading.ts';
import { nameOtherFile } from '../../../files/drugs/other-files.ts';
import {
  findRxTermsDelimiter,
  isDrugList,
  listContents,
  readBeginning,
} from '../../../files/drugs/recognize.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import type { ListFile } from './collect.ts';
import { type DrugOptions, type DrugSource, type DrugTarget, importDrugs } from './import-drugs.ts';
import type { NamesFile } from './rxterms.ts';

/** In whatever order a plan has its properties, it begins with one of these, or with short ones before them. */
const planProperty =
  /"(?:objectId|objectType|_org|planCostShares|linkedPlanServices|benefits|premiums|counties)"\s*:/;

/** Reads the files of plans first, because drug lists are kept only for known plans. Returns the exit code. */
export async function readWithDrugs<Target extends DrugTarget>(
  paths: readonly string[],
  options: DrugOptions & { readonly strict?: boolean },
  openTarget: () => Promise<Target>,
  readPlans: (paths: readonly string[], target?: Target) => Promise<number>,
): Promise<number> {
  const { drugs, others } = await sortFiles(paths);
  if (drugs?.listBatches === undefined) refuseYear(options);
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
  const strays: (Content & { readonly path: string })[] = [];
  for (const path of paths) {
    const contents = await Array.fromAsync(await listContents(Bun.file(path)), readContent);
    const find = (kind: Content['kind']) => contents.filter((each) => each.kind === kind);
    lists.push(...find('list').map(({ file }) => file));
    // Besides the release, its archive has a file of the same columns with all that were ever retired.
    const releases = find('names').filter(({ file }) => !/\/[^/]*archive[^/]*$/i.test(file.name));
    names.push(...releases.map(({ file }) => file));
    const hasLists = find('list').length > 0;
    if (!hasLists && releases.length === 0) others.push(path);
    // An archive of RxTerms or of plans has other files, too. One of lists must have nothing else.
    const isOfOtherKind = !hasLists && releases.length + find('plans').length > 0;
    const unused = [...find('stray'), ...(releases.length === 0 ? find('plans') : [])];
    if (!isOfOtherKind) strays.push(...unused.map((content) => ({ ...content, path })));
  }
  // Beside drug lists, such a file may be the other half of one. Reading it fails, which keeps the earlier lists.
  if (lists.length > 0) {
    lists.push(...strays.map(({ file }) => file));
    others = others.filter((path) => !strays.some((stray) => stray.path === path));
  } else {
    const known = strays.find(({ description }) => description !== undefined);
    if (known !== undefined) throw new ExplainedError(`${known.file.name} is ${known.description}.`);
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

/** Servers that do not know when a file changed name a day such as January 1, 1970. */
const earliestMs = Date.UTC(2010, 0);
const dayMs = 86_400_000;

/** @param changed the `Last-Modified` of the insurer's server. A time on disk tells only when a file was saved */
export function toListFile(path: string, name = basename(path), changed = ''): ListFile {
  const changedMs = Date.parse(changed);
  const date =
    changedMs >= earliestMs && changedMs < Date.now() + dayMs
      ? new Date(changedMs).toISOString().slice(0, 10)
      : undefined;
  return { name, date, size: Bun.file(path).size, read: () => Bun.file(path).stream() };
}

interface Content {
  readonly file: ListFile;
  /** A stray file is of no use to any import, such as an error message that was saved in place of a download. */
  readonly kind: 'list' | 'names' | 'plans' | 'stray';
  /** What a stray file is, if that is known. */
  readonly description?: string | undefined;
}

async function readContent(file: ListFile): Promise<Content> {
  const beginning = await readBeginning(file.read());
  const isJsonName = /\.json(?:\.gz)?$/i.test(file.name);
  // The import of plans says what a file is that is no text.
  if (beginning === undefined) return { file, kind: isJsonName ? 'stray' : 'plans' };
  if (isDrugList(beginning)) return { file, kind: 'list' };
  if (findRxTermsDelimiter(beginning)) return { file, kind: 'names' };
  const description = nameOtherFile(beginning);
  const mayHavePlans = /^\s*[[{]/.test(beginning)
    ? description === undefined && planProperty.test(beginning)
    : !isJsonName && !/^\s*</.test(beginning) && /[,;|\t]/.test(beginning);
  return { file, kind: mayHavePlans ? 'plans' : 'stray', description };
}
