import { isBuiltin } from 'node:module';
import { join, resolve } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { root } from '../../src/lib/terminal/program.ts';
import { hasQuotes } from '../../test/support/has-quotes.ts';
import { chooseSet, narrow } from './package-sets.mjs';

const transpiler = new Bun.Transpiler({ loader: 'ts' });

/** Lists the packages that files import, directly or not, and that the set of a command lacks. */
export async function listMissing(command: string, entries: readonly string[], followsLazy: boolean) {
  const { dependencies, optionalDependencies, devDependencies } = narrow(
    manifest,
    chooseSet(command),
    hasQuotes,
  );
  const files = new Set(entries.map((entry) => join(root, entry)));
  const missing = [];
  for (const file of files) {
    for (const { path, kind } of transpiler.scanImports(await Bun.file(file).text())) {
      if (kind === 'dynamic-import' && !followsLazy) continue;
      const name = /^(@[^/]+\/)?[^/]+/.exec(path)[0];
      if (path.endsWith('.ts')) files.add(Bun.resolveSync(path, resolve(file, '..')));
      else if (
        !name.startsWith('.') &&
        !isBuiltin(name) &&
        !(name in { ...dependencies, ...optionalDependencies, ...devDependencies })
      )
        missing.push(`${name} in ${file}`);
    }
  }
  return missing;
}
