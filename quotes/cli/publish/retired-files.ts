/**
 * A file that the published site no longer uses is "retired." It stays for seven days, because pages that are still
 * open may request it. The day of retirement is kept in a list, because a Git checkout loses modification times.
 */
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { findNow } from '../../../src/lib/days.ts';
import { isFileName, toFileName } from '../../published/format.ts';
import { nameScripts } from './page-files.ts';
import type { Target } from './target.ts';

const listPath = 'planbase-retired.json';
const keptMs = 7 * 24 * 3_600_000;

/** The day of retirement as yyyy-MM-dd, by the path of a data file or a folder of scripts. */
type Days = Map<string, string>;

/** The `paths` that the site uses within the subfolders named by `kinds`, such as `data` and `page`. */
interface InUse {
  readonly kinds: readonly string[];
  readonly paths: ReadonlySet<string>;
}

/** Reads the list of retired files. A missing or damaged list counts as empty, so the seven days start again. */
async function readDays(target: Target): Promise<Days> {
  try {
    const entries = Object.entries(JSON.parse(new TextDecoder().decode(await target.read(listPath))));
    return new Map(entries.flatMap(([path, day]) => (Date.parse(`${day}`) ? [[path, `${day}`]] : [])));
  } catch {
    return new Map();
  }
}

async function writeDays(folder: string, target: Target, days: Days): Promise<void> {
  const sorted = Object.fromEntries([...days].sort(([a], [b]) => (a < b ? -1 : 1)));
  if (days.size === 0) await rm(join(folder, listPath), { force: true });
  else await target.write(listPath, Buffer.from(`${JSON.stringify(sorted, null, 2)}\n`));
}

/**
 * Takes files that are used again off the retired list. Call it before they go live, so that an interrupted run cannot
 * leave them listed with their old day.
 */
export async function reinstate(folder: string, target: Target, { paths }: InUse): Promise<void> {
  const days = await readDays(target);
  const others = new Map([...days].filter(([path]) => !paths.has(path)));
  if (others.size < days.size) await writeDays(folder, target, others);
}

/** Lists what `publish` wrote and the site no longer uses, and deletes what has been listed for more than seven days. */
export async function retire(folder: string, target: Target, { kinds, paths }: InUse): Promise<void> {
  const today = findNow().toISOString().slice(0, 10);
  const known = await readDays(target);
  const days = new Map([...known].filter(([path]) => !kinds.some((kind) => path.startsWith(kind))));
  for (const kind of kinds) {
    for (const name of await readdir(join(folder, kind))) {
      const path = `${kind}/${name}`;
      const day = known.get(path) ?? today;
      const isExpired = Date.parse(today) - Date.parse(day) > keptMs;
      if (paths.has(path) || ((isExpired || !known.has(path)) && !(await isOwn(folder, path)))) continue;
      if (isExpired) await rm(join(folder, path), { recursive: true });
      else days.set(path, day);
    }
  }
  await writeDays(folder, target, days);
}

/** Whether `publish` wrote a file or folder and nobody has changed it: its name is then the hash of its content. */
async function isOwn(folder: string, path: string): Promise<boolean> {
  const [, file, scripts] = /^data\/(\w+)\.json$|^page\/(\w+)$/.exec(path) ?? [];
  const name = file ?? scripts;
  if (!isFileName(name)) return false;
  const digest = file ? readFile(join(folder, path)).then(toFileName) : nameScripts(join(folder, path));
  return (await digest.catch(() => undefined)) === name;
}
