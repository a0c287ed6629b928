import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { toReading } from './reading.ts';
import { Report } from './report.ts';

async function print(outliers, options) {
  const said = [];
  const bar = { say: (line) => said.push(line) };
  const report = new Report(join(makeFolder(), 'unreadable.ndjson'), bar, true, options);
  await Array.fromAsync(report.watch([{ kind: 'note', text: 'A note.', outliers }]));
  expect(report.hasFaults).toBe(false);
  return said;
}

test("a note's outliers are listed only with --list-outliers", async () => {
  expect(await print([], {})).toEqual(['A note.']);
  expect(await print(['a', 'b'], {})).toEqual(['A note. For their names, add --list-outliers.']);
  expect(await print(['a', 'b'], { listOutliers: true })).toEqual(['A note.', '  a', '  b']);
});

test("a plan's variants are held up as one plan, unless one of them is written", async () => {
  const said = [];
  const bar = { say: (line) => said.push(line) };
  const report = new Report(join(makeFolder(), 'unreadable.ndjson'), bar, true, toReading({}));
  const toStep = (id, kind) => ({
    kind: 'decision',
    decision: { kind, objectId: `a:12345TX00100${id}:2027`, cells: [], notes: [] },
  });
  const steps = [
    toStep('01-01', 'kept'),
    toStep('01-02', 'kept'),
    toStep('02-01', 'kept'),
    toStep('02-02', 'new'),
  ];
  await Array.fromAsync(report.watch(steps));
  report.countHeld();
  expect(said).toEqual(['1 plan is held up.']);
});
