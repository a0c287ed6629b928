import { expect, spyOn, test } from 'bun:test';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { makeFolder } from '../test/support/at-end.ts';
import * as control from './control.ts';
import { stopInstance } from './stop.ts';

test('down keeps all data, and --purge deletes only that of its instance, without the downloads', async () => {
  const top = makeFolder();
  const files = ['cache/download', 'dev/data/plans', 'dev/secrets/key', 'other/data/plans'];
  for (const file of files) {
    mkdirSync(dirname(join(top, file)), { recursive: true });
    writeFileSync(join(top, file), '');
  }
  const folder = join(top, 'dev');
  // A supervisor is found by the name of its instance, and this test must not stop a real one.
  using _noSupervisor = spyOn(control, 'tryConnect').mockResolvedValue(undefined);
  const instance = {
    name: 'none',
    top,
    folder,
    engineFolder: join(folder, 'data'),
    cacheFolder: join(top, 'cache'),
    stateFile: join(folder, 'state.json'),
    socketPath: join(folder, 'control.sock'),
  };
  const listLeft = () => files.filter((file) => existsSync(join(top, file)));
  await stopInstance(instance, false, () => {});
  expect(listLeft()).toEqual(files);
  await stopInstance(instance, true, () => {});
  expect(listLeft()).toEqual(['cache/download', 'other/data/plans']);
});
