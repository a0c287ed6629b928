import { expect, test } from 'bun:test';
import { appendFileSync, existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { listPageSources } from '../../../src/lib/page-sources.ts';
import { describeInstalled, instance } from '../../../test/package/installed.ts';
import { makeMarketFiles } from '../fixtures/market-files.ts';

describeInstalled(({ home, run, planbase }) => {
  test('quotes and publishes without installing or starting an engine', async () => {
    const empty = join(home, 'no-data');
    const alone = (...args: readonly string[]) =>
      run(home, 'env', `XDG_DATA_HOME=${empty}`, 'npx', 'planbase', ...args);
    const household = ['--zip', '77004', '--age', '40', '--income', '30000'];
    const examples = await alone('quote', ...household);
    expect(examples).toMatchObject({ code: 0, output: expect.stringContaining('Bayou Lantern Silver') });

    const files = makeMarketFiles([400, 450]);
    for (const [file, text] of Object.entries(files)) writeFileSync(join(home, file), text);
    expect(await alone('publish', 'site', ...Object.keys(files))).toMatchObject({ code: 0 });
    expect(readdirSync(join(home, 'site')).sort()).toEqual([
      '404.html',
      'data',
      'index.html',
      'page',
      'planbase.json',
    ]);
    const { output } = await alone('quote', '--from', 'site', '--json', ...household);
    expect(JSON.parse(output)).toMatchObject({ total: 2, subsidy: { benchmark: 450 } });
    expect(existsSync(empty)).toBe(false);
  });

  test('publishes the page of its own sources, even if it cannot keep the build', async () => {
    const installed = join(home, 'node_modules/planbase');
    // Otherwise, a release would not recognize its own bundles.
    expect(listPageSources(installed)).toEqual(listPageSources(instance.root));
    appendFileSync(join(installed, 'web/main.tsx'), "console.log('Changed since the release');");
    // Unlike permissions, a file in the folder's place also stops root.
    rmSync(join(installed, '.planbase'), { recursive: true, force: true });
    writeFileSync(join(installed, '.planbase'), '');
    expect(await planbase('publish', 'changed', '--examples')).toMatchObject({ code: 0 });
    expect((await run(home, 'grep', '-rq', 'Changed since the release', 'changed/page')).code).toBe(0);
  });

  test('has the manual of quotes, but neither their tests nor their tools', () => {
    const names = readdirSync(join(home, 'node_modules/planbase/quotes'));
    expect(names.filter((name) => ['docs', 'test', 'workshop'].includes(name))).toEqual(['docs']);
  });
});
