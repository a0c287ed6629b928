import { seconds, table } from '../../src/lib/terminal/print.ts';
import type { Chosen } from './choose.ts';
import type { Failure } from './junit.ts';
import type { SuiteResult } from './run-suite.ts';

const listedTests = 10;

/**
 * Returns each failure with the command to repeat it, a table of the suites, the slowest tests, and the totals. Without
 * the slowest tests in view, a test run gets longer and longer.
 */
export function summarise(
  results: readonly (readonly [Chosen, SuiteResult])[],
  interrupted: boolean,
): string {
  const rows = results.map(([chosen, result]) => [
    toTitle(chosen),
    result.passed,
    result.failed,
    result.skipped,
    seconds(result.tookMs),
    `${chosen.suite.budgetS} s`,
    result.reason ?? (result.tookMs > chosen.suite.budgetS * 1_000 ? 'slower than expected' : ''),
  ]);
  const slowest = results
    .flatMap(([, { tests }]) => tests)
    .toSorted((a, b) => b.tookMs - a.tookMs)
    .slice(0, listedTests)
    .map(({ file, name, tookMs }) => [seconds(tookMs), file, name]);
  const sum = (count: (result: SuiteResult) => number) =>
    results.reduce((total, [, result]) => total + count(result), 0);
  return [
    ...results.flatMap(([chosen, { failures }]) => failures.map((failure) => describe(failure, chosen))),
    `\n${table([['suite', 'passed', 'failed', 'skipped', 'time', 'expected', ''], ...rows])}`,
    ...(slowest.length > 1 ? [`\nThe slowest tests:\n${table(slowest)}\n`] : []),
    ...(interrupted ? ['Interrupted: not every suite has run.'] : []),
    `${sum(({ passed }) => passed)} passed, ${sum(({ failed }) => failed)} failed`,
  ].join('\n');
}

/** Returns a line for each suite, and an indented one for each of its files. */
export const listChosen = (chosen: readonly Chosen[]): string =>
  chosen.flatMap((each) => [toTitle(each), ...each.files.map((file) => `  ${file}`)]).join('\n');

function toTitle({ suite, isExtra, engines }: Chosen): string {
  const name = isExtra && !suite.long ? `${suite.name} (long)` : suite.name;
  return engines === undefined ? name : `${name} on ${engines}`;
}

function describe({ place, name, message }: Failure, { engines }: Chosen): string {
  const option = engines === undefined ? '' : ` --engines ${engines}`;
  const filter = name === undefined ? '' : ` --name '${name.replaceAll("'", "'\\''")}'`;
  const title = name ?? `before or after the tests of ${place}`;
  return `\nFailed: ${title}\n${message.replaceAll(/^/gm, '  ')}\nRun it alone: ./dev test${option} ${place}${filter}`;
}
