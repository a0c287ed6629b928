import { join } from 'node:path';
import { runCommand } from '../../../local/run-command.ts';
import { listExports } from '../../contract/package.ts';
import { isPublic, pickPublic } from '../../contract/public-modules.ts';
import { emitDeclarations } from '../../contract/signatures/declarations.ts';

/** Records the declarations of a checkout's public modules, and their files, each with the names that it exports. */
export async function recordPackage(checkout: string, prefix: string): Promise<void> {
  await Bun.write(
    `${prefix}.declarations.json.gz`,
    Bun.gzipSync(JSON.stringify(pickPublic(emitDeclarations(checkout)))),
  );
  const [{ files }] = JSON.parse(await runCommand(['npm', 'pack', '--dry-run', '--json'], { cwd: checkout }));
  const lines = files
    .filter(({ path }) => isPublic(path))
    .map(({ path }) => {
      const isModule = path.endsWith('.ts');
      return `${[path, ...(isModule ? listExports(join(checkout, path)).sort() : [])].join(' ')}\n`;
    });
  await Bun.write(`${prefix}.txt`, lines.sort().join(''));
}
