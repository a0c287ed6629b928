import { parseArgs } from 'node:util';
import type { Engines } from '../engines.ts';
import { Repair, untilRepaired } from '../maintenance/audit/audit-repair.ts';
import { type AuditOptions, compare } from '../maintenance/audit/compare.ts';
import { compareLive } from '../maintenance/audit/compare-live.ts';
import { findMisplacedIndices } from '../maintenance/audit/placement.ts';
import { withEngines } from '../roles/engines.ts';
import { readHorizon } from '../store/indexing/audit.ts';
import { forgetHistoryLoss } from '../store/indexing/index-loss.ts';
import { AuditReport } from './audit-report.ts';
import { exitCodes, type OneShot, UsageError } from './one-shot.ts';

const usage = `bun src/main.ts audit [--repair] [--history] [--json] [--all] [--index NAME]

Compares the search index with Redis, document by document. Writes may continue meanwhile. See docs/operations.md.

Options:
  --repair      Repair the differences, wait until that is done, and compare again.
  --history     Also report revisions that are missing from the history.
  --json        Print one JSON object per line: the findings, then the summary.
  --all         Print every finding, not only the first 1000.
  --index NAME  Compare this index instead of the live one.
  --help        Show this help.

Exit codes: 0 no differences, 1 differences found, 2 invalid options, 3 an engine is unreachable, 130 interrupted.

Examples:
  bun src/main.ts audit
  bun src/main.ts audit --repair --json`;

/** The command `audit`: compares the search index with Redis. */
export const audit: OneShot = {
  usage,
  async run(config, args, signal) {
    const options = readOptions(args);
    const report = new AuditReport(options);
    try {
      return await withEngines(config, (deps) => run(deps, options, report, signal));
    } finally {
      report.end();
    }
  },
};

type Options = ReturnType<typeof readOptions>;

function readOptions(args: readonly string[]) {
  const { values } = parseArgs({
    args: [...args],
    options: {
      all: { type: 'boolean', default: false },
      history: { type: 'boolean', default: false },
      index: { type: 'string' },
      json: { type: 'boolean', default: false },
      repair: { type: 'boolean', default: false },
    },
  });
  if (values.repair && values.index !== undefined) {
    throw new UsageError('Only the live index can be repaired. Remove --index or --repair.');
  }
  return values;
}

/** Compares an index. With `--repair`, repairs and compares again, as long as the differences decrease. */
async function run(
  deps: Engines,
  options: Options,
  report: AuditReport,
  signal: AbortSignal,
): Promise<number> {
  let failedBefore: number | undefined;
  for (let before = Number.POSITIVE_INFINITY; ; ) {
    const repair = new Repair(await readHorizon(deps.store));
    const { index, counts } = await compareOnce(deps, options.index, {
      history: options.history,
      signal,
      onFinding(finding, index) {
        repair.add(finding, index);
        return report.finding(finding);
      },
      onProgress: (progress) => report.progress(progress),
    });
    const differing = Object.values(counts.findings).reduce((sum, count) => sum + count, 0);
    failedBefore ??= counts.failed;
    if (differing === 0 || !options.repair || differing >= before) {
      // The audit skips plans that the index rejected during the repair, although they are not repaired.
      const refused = Math.max(counts.failed - failedBefore, 0);
      const misplaced = options.index === undefined ? await findMisplacedIndices(deps, index) : [];
      await report.summary(index, counts, { refused, misplaced });
      if (differing + refused + misplaced.length > 0) return exitCodes.failure;
      if (options.repair && options.history) await forgetHistoryLoss(deps.store);
      return exitCodes.success;
    }
    before = differing;
    const requested = await repair.request(deps);
    report.requested(requested);
    const pending = await untilRepaired(deps, requested, {
      signal,
      onProgress: (left) => report.repairing(requested, left),
    });
    if (pending > 0) {
      report.stalled(pending);
      await report.summary(index, counts, { refused: 0, misplaced: [] });
      return exitCodes.failure;
    }
  }
}

async function compareOnce(deps: Engines, index: string | undefined, options: Omit<AuditOptions, 'index'>) {
  if (index === undefined) return compareLive(deps, options);
  return { index, counts: await compare(deps, { ...options, index }) };
}
