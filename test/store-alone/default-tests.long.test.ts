import { test } from 'bun:test';
import { copyStore, expectTestsPass } from './copy.ts';

test('without quotes, the default tests pass', async () => expectTestsPass(await copyStore()));
