import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { runInProcess } from '../../test/support/command-in-process.ts';
import { importPlans } from '../commands/import.ts';

export const sheet = 'plan,planYear,planType,deductible\nA,2027,PPO,500\n';

/** Runs `import --out` on one file. Its API has no schemas, and knows nobody. */
export async function convert(name: string, content: string | Uint8Array, ...options: string[]) {
  using api = Bun.serve({ hostname: '127.0.0.1', port: 0, fetch: () => Response.json({}, { status: 404 }) });
  const folder = makeFolder();
  await Bun.write(join(folder, name), content);
  const target = ['--url', api.url.origin, '--token', 'none', '--org', 'example.com'];
  const out = ['--out', join(folder, 'out.ndjson')];
  return await runInProcess(importPlans, [join(folder, name), ...out, ...target, ...options]);
}
