import { expect, test } from 'bun:test';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { skipped } from './run-all.ts';
import {
  beginRecord,
  findRunToResume,
  listEarlierFailures,
  recordResult,
  saveRecord,
  takeOver,
} from './run-record.ts';
import { suiteFailure } from './run-suite.ts';

const nothing = { operands: [], options: {}, variables: {} };
const release = {
  ...nothing,
  options: { scope: 'all', engines: 'redis-8' },
  variables: { PLANBASE_TEST_SEEDS: '9' },
};
const passed = { passed: 2, failed: 0, skipped: 0, failures: [], tests: [], tookMs: 5 };
const failed = { ...passed, failed: 1, failures: [{ place: 'a.test.ts:3', name: 'miscounts' }] };
const choose = (name: string, more = {}) => ({ suite: { name }, files: [], isExtra: false, ...more });

/** Begins a release check in a new clone. */
function beginRun() {
  const place = { root: makeFolder(), top: makeFolder() };
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false'];
  const git = (...args: string[]) => Bun.spawnSync(['git', ...author, ...args], { cwd: place.root });
  const write = (name: string, text: string) => writeFileSync(join(place.root, name), text);
  write('committed.ts', 'first');
  git('init');
  git('add', '.');
  git('commit', '--message', 'first');
  write('uncommitted.ts', 'first');
  const record = beginRecord(place, release, 77);
  saveRecord(place, record);
  return { place, record, git, write };
}

test('a resumed run has the same choices, and takes over only the suites that passed as a whole', () => {
  const { place, record } = beginRun();
  const results = [
    [choose('store'), passed],
    [choose('store', { engines: 'valkey-9' }), failed],
    [choose('api'), suiteFailure('interrupted')],
    [choose('fuzz'), skipped('not started')],
  ];
  for (const result of results) recordResult(place, record, result);
  const resumed = findRunToResume(place, nothing);
  expect(resumed).toMatchObject({ selection: release, seed: 77 });
  const all = [...results.map(([chosen]) => chosen), choose('store', { isExtra: true })];
  expect(takeOver(resumed, all)).toEqual([[choose('store'), { ...passed, reason: 'taken over' }]]);
});

test('an earlier failure is still reported after its suite has passed', () => {
  const { place, record } = beginRun();
  for (const result of [failed, suiteFailure('interrupted'), passed])
    recordResult(place, record, [choose('api'), result]);
  expect(listEarlierFailures(findRunToResume(place, nothing))).toEqual([
    'Failed earlier in api: a.test.ts:3 miscounts',
  ]);
});

test.each([
  ['an edited file', ({ write }) => write('committed.ts', 'second')],
  ['an edited file that Git does not track', ({ write }) => write('uncommitted.ts', 'second')],
  ['a new file', ({ write }) => write('new.ts', '')],
  ['a deleted file', ({ place }) => rmSync(join(place.root, 'committed.ts'))],
  ['another commit', ({ git }) => git('commit', '--allow-empty', '--message', 'second')],
])('a run cannot be resumed with %s', (_, change) => {
  const run = beginRun();
  change(run);
  expect(() => findRunToResume(run.place, nothing)).toThrow('The working tree has changed');
});

test('a suite that passed while a file was changed is not taken over', () => {
  const { place, record, write } = beginRun();
  write('committed.ts', 'second');
  recordResult(place, record, [choose('api'), passed]);
  write('committed.ts', 'first');
  expect(takeOver(findRunToResume(place, nothing), [choose('api')])).toEqual([]);
});

test('repeating one file neither replaces the long run nor passes for it', () => {
  const { place } = beginRun();
  const repetition = beginRecord(place, { ...release, operands: ['a.test.ts'] }, 77);
  saveRecord(place, { ...repetition, startedAt: '9999-01-01T00:00:00.000Z' });
  expect(findRunToResume(place, { ...nothing, options: { scope: 'all' } }).selection).toEqual(release);
});

test.each([{ options: { seed: 78 } }, { operands: ['api'] }, { variables: { PLANBASE_TEST_SEEDS: '1' } }])(
  'a run cannot be resumed with other choices: %j',
  (other) => {
    expect(() => findRunToResume(beginRun().place, { ...nothing, ...other })).toThrow('no unfinished run');
  },
);
