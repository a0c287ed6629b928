import { expect, test } from 'bun:test';
import { cpSync, readdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { elasticsearchHome } from '../../local/engines/elasticsearch-home.ts';
import { describeInstalled, instance } from './installed.ts';

describeInstalled(({ home, data, planbase }) => {
  test('starts everything, finds a plan, restores it from a backup, and leaves nothing behind', async () => {
    // Use the download of this checkout.
    const download = elasticsearchHome(instance);
    cpSync(download, join(data, 'cache', basename(download)), { recursive: true });
    const start = () => planbase('up', '--detach', '--engines', 'packages');
    const isStarted = { code: 0, output: expect.stringContaining('Stop with npx planbase down.') };
    expect(await start()).toMatchObject(isStarted);

    writeFileSync(join(home, 'queries.txt'), 'GET _search\n{"query":{"term":{"planType":"inNetwork"}}}\n');
    const search = await planbase('console', 'queries.txt');
    expect(search).toMatchObject({ code: 0, output: expect.stringContaining('1 found') });
    const examples = await planbase('console', '--examples');
    expect(examples.output.match(/[1-9]\d* found/g)).toHaveLength(8);

    expect(await planbase('import', '--replace', 'node_modules/planbase/examples/plan.json')).toMatchObject({
      code: 0,
    });

    expect((await planbase('backup', 'backup')).code).toBe(0);
    expect((await planbase('down', '--purge')).code).toBe(0);
    expect((await planbase('restore', 'backup')).code).toBe(0);
    const again = await start();
    expect(again.output).toContain('was already there');
    expect(again).toMatchObject(isStarted);

    expect(await planbase('down', '--purge')).toMatchObject({
      code: 0,
      output: 'Stopped, data removed.\n',
    });
    expect(readdirSync(data).sort()).toEqual(['cache', 'imports']);
    expect(readdirSync(join(data, 'imports'))).toEqual([]);
    expect((await planbase('status')).output).toBe('The instance dev is not running.\n');
  });
});
