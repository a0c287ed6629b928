import { expect, test } from 'bun:test';
import { isComplete } from '../../src/store/sentinels/position.ts';
import * as model from '../../workshop/model/replicas/steps.ts';

/** Returns all logs that begin with this one. A write has the ID of the one before it, or begins a new one. */
function listLogs(log, next: number) {
  if (next > 3) return [log];
  const ids = new Set([next, log.at(-1)?.[1] ?? next]);
  return [log, ...Array.from(ids, (id) => [...log, [next, id]])].flatMap((each) => listLogs(each, next + 1));
}

const toContents = (log) => ({
  position: Object.fromEntries(model.toPosition(log)),
  number: log.at(-1)?.[0] ?? 0,
  hasKeys: log.length > 0,
});

test('the service finds the same primaries complete as the model, for all logs of three writes', () => {
  const logs = listLogs([], 1);
  const witnesses = logs.flatMap((first) => [[first], ...logs.map((second) => [first, second])]);
  for (const log of logs) {
    expect(witnesses.map((others) => isComplete(toContents(log), others.map(toContents)))).toEqual(
      witnesses.map((others) => model.isComplete(log, others)),
    );
  }
});
