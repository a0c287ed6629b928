import { toDescription } from '../../src/commands/help.ts';
import { loadAll } from '../../src/commands/program.ts';
import { settings } from '../../src/config/settings.ts';
import { root } from '../../src/lib/terminal/program.ts';
import { devCommands } from '../commands/all.ts';

/*
 * `bun workshop/contract/names.ts` prints the names of this version as JSON, for contracts/released.
 */

/** Names that the programs of users depend on: command lines, configurations, dashboards. */
export interface Names {
  /** Commands of ./dev, and commands with each option. */
  readonly commands: readonly string[];
  readonly settings: readonly string[];
  readonly metrics: readonly string[];
}

/** Returns the names of this version. */
export async function listNames(): Promise<Names> {
  const commands = (await loadAll(devCommands))
    .map(toDescription)
    .flatMap(({ name, options }) => [name, ...options.map((option) => `${name} --${option}`)]);
  const metrics = new Set<string>();
  for (const file of new Bun.Glob('{src,quotes}/**/*.ts').scanSync({ cwd: root })) {
    if (file.endsWith('.test.ts')) continue;
    const text = await Bun.file(`${root}/${file}`).text();
    for (const [, name = ''] of text.matchAll(/'((?:planbase|process)_[a-z_]+)'/g)) metrics.add(name);
  }
  return {
    commands: commands.sort(),
    settings: Object.values(settings)
      .map(({ name }) => name)
      .sort(),
    metrics: [...metrics].sort(),
  };
}

if (import.meta.main) console.log(JSON.stringify(await listNames(), null, 2));
