/**
 * The web app's bundles are committed only at a release, because any two changes to them conflict. In between, the
 * first process that needs them builds them.
 */
import { readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ExplainedError } from './explained-error.ts';
import { hashName, hashPageSources } from './page-sources.ts';

/**
 * The environment variable that names a folder with a build of the web app, which is used regardless of the sources.
 */
export const testPageVariable = 'PLANBASE_TEST_PAGE';

/** The text of each script and of the style sheet, by name. */
export type Bundles = Readonly<Record<string, string>>;

/** Returns the bundles of the current sources. Throws an ExplainedError if they cannot be built. */
export async function readPage(root = join(import.meta.dir, '../..')): Promise<Bundles> {
  const chosen = process.env[testPageVariable];
  if (chosen) return readFolder(chosen);
  const hash = hashPageSources(root);
  const released = join(root, 'web/generated');
  if (hash === (await Bun.file(join(released, hashName)).json().catch(ignore))) return readFolder(released);

  const cache = join(root, '.planbase/page.json');
  const cached = await Bun.file(cache).json().catch(ignore);
  if (cached?.hash === hash) return cached.bundles;
  const bundles = await buildApart(root);
  // Cache the build only if no source file has changed while it ran.
  if (hashPageSources(root) === hash) await tryReplace(cache, JSON.stringify({ hash, bundles }));
  return bundles;
}

const ignore = () => undefined;

async function readFolder(folder: string): Promise<Bundles> {
  const names = (await readdir(folder)).filter((name) => name !== hashName);
  const files = names.map(async (name) => [name, await readFile(join(folder, name), 'utf8')]);
  return Object.fromEntries(await Promise.all(files));
}

/** Builds the bundles in a child process, so that the API doesn't keep the bundler's memory. */
async function buildApart(root: string): Promise<Bundles> {
  const command = [process.execPath, '--no-install', 'web/build.ts', '--print'];
  const child = Bun.spawn(command, { cwd: root, stderr: 'pipe' });
  const [output, errors, code] = await Promise.all([child.stdout.text(), child.stderr.text(), child.exited]);
  if (code !== 0) throw new ExplainedError(errors.trim() || `The page's build ended with exit code ${code}.`);
  return JSON.parse(output);
}

/** Replaces a file atomically. Failures are ignored, so in a read-only folder, each process builds its own bundles. */
async function tryReplace(path: string, text: string): Promise<void> {
  const draft = `${path}.${crypto.randomUUID()}`;
  try {
    await Bun.write(draft, text);
    await rename(draft, path);
  } catch {
    await rm(draft).catch(ignore);
  }
}
