import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { pageFolder, testPageVariable } from '../../src/lib/page-folder.ts';
import { build, describeFailure } from '../../src/web/build.ts';
import { listStale } from '../stale-files.ts';

/**
 * Returns the variables with which the API and `publish` use the page of the current sources. If the committed build is
 * stale, a new one is kept outside the checkout until this process ends. Throws a ExplainedError if the page cannot be built.
 */
export async function providePage(): Promise<Record<string, string>> {
  const files = await build().catch((cause) => {
    throw new ExplainedError(describeFailure(cause), { cause });
  });
  if (listStale(pageFolder, files).length === 0) return {};
  const folder = mkdtempSync(join(tmpdir(), 'planbase-page-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  console.log(
    'src/web/generated is stale, so the tests use a new build. Run npm run generate before you commit.',
  );
  return { [testPageVariable]: folder };
}
