import { test } from 'bun:test';
import { expectRestoredMarket, expectStoredMarket } from '../../../test/upgrade/markets.ts';
import { isSampled, listWith, unreleased } from '../../../test/upgrade/releases.ts';

for (const release of [...listWith('backup').filter(isSampled), ...unreleased]) {
  test.concurrent(`the markets in the store of ${release.name} are in quotes without a new import`, () =>
    expectStoredMarket(release));

  test.concurrent(`the markets in the backup of ${release.name} are in quotes after a restore`, () =>
    expectRestoredMarket(release));
}
