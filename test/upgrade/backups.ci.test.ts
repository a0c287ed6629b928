import { test } from 'bun:test';
import { expectBackupRestores } from './markets.ts';
import { isSampled, listWith, unreleased } from './releases.ts';

for (const release of [...listWith('backup').filter(isSampled), ...unreleased])
  test.concurrent(`the backup of ${release.name} is restored with its markets and drug lists`, () =>
    expectBackupRestores(release));
