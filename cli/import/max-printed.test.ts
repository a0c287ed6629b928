import { afterAll, expect, test } from 'bun:test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inVariants, makeVariants, setLimits } from '../../files/checks/variants.fixture.ts';

const folder = mkdtempSync(join(tmpdir(), 'planbase-printed-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a job prints the findings and failures that a screen leaves to a file', async () => {
  const odd = inVariants(['06'], setLimits({ familyOutOfPocketLimit: 3100 }));
  const plans = Array.from({ length: 22 }, (_, number) => makeVariants(odd, { number })).flat();
  const input = join(folder, 'plans.ndjson');
  await Bun.write(input, [...plans, {}, {}, {}, {}].map((plan) => JSON.stringify(plan)).join('\n'));
  const { stderr } = Bun.spawnSync(
    [process.execPath, 'cli/main.ts', 'import', input, '--out', join(folder, 'out.ndjson')],
    {
      env: { ...process.env, PLANBASE_FINDINGS: 'print' },
    },
  );
  expect(`${stderr}`.match(/Unusual \(/g)).toHaveLength(22);
  expect(`${stderr}`.match(/Line \d+:/g)).toHaveLength(4);
  expect(`${stderr}`).not.toContain('For all findings');
});
