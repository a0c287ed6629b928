import { test } from 'bun:test';
import { expectRestoredMarket, expectStoredMarket } from './markets.ts';
import { releases } from './releases.ts';

for (const release of releases.slice(-1)) {
  test.concurrent(`the markets in the store of ${release.commit} are in quotes without a new import`, () =>
    expectStoredMarket(release));

  test.concurrent(`so are those in the backup of ${release.commit}`, () => expectRestoredMarket(release));
}
