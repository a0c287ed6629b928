/** Records writes, so that `./dev load` can compare the last one of each plan with the store and the index. */
import exec from 'k6/execution';
import { Counter } from 'k6/metrics';
import type { Response } from './request.ts';

const acknowledged = new Counter('acknowledged');
/** Writes without an answer, which may have happened. */
const unanswered = new Counter('unanswered');

/** @param etag the plan's new entity tag, which is empty after a delete */
export function recordWrite(plan: string, etag: string): void {
  count(acknowledged, { plan, etag });
}

/** Records that these plans may have changed, unless the response rules that out. */
export function recordDoubt(plans: readonly string[], { status }: Response): void {
  if (status === 0 || status >= 500) for (const plan of plans) count(unanswered, { plan });
}

/** Unlike tags, metadata reaches the output without making a time series for each value. */
function count(counter: Counter, values: Readonly<Record<string, string>>): void {
  const { metadata } = exec.vu.metrics;
  for (const [name, value] of Object.entries(values)) metadata[name] = value;
  counter.add(1);
  for (const name of Object.keys(values)) delete metadata[name];
}
