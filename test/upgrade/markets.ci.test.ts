import { test } from 'bun:test';
import { makeFolder } from '../support/at-end.ts';
import { expectMarketKept } from './markets.ts';
import { listWith, unreleased } from './releases.ts';

const backups = makeFolder();
// Formats 1 and 2 had no markets.
const recorded = [...listWith('backup'), ...unreleased];
const lastOfEachFormat = new Map(recorded.map((release) => [release.format, release])).values();

for (const release of lastOfEachFormat)
  test.concurrent(`the markets and drug lists of format ${release.format} open, and are backed up and restored`, () =>
    expectMarketKept(release, backups));
