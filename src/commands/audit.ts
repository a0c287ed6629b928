import type { Engines } from '../engines.ts';
import { Repair, untilRepaired } from '../maintenance/audit/audit-repair.ts';
import { type AuditOptions, compare } from '../maintenance/audit/compare.ts';
import { compareLive } from '../maintenance/audit/compare-live.ts';
import { findMisplacedIndices } from '../maintenance/audit/placement.ts';
import { withEngines } from '../roles/engines.ts';
import { readHorizon } from '../store/indexing/audit.ts';
import { forgetHistoryLoss } from '../store/indexing/index-loss.ts';
import { namePlan } from '../store/name-plans.ts';
import { AuditReport } from './audit-report.ts';
import { defineCommand, exitCodes, UsageError } from './command.ts';
import { withStoreConfig } from './with-config.ts';

export const audit = defineCommand(
  'audit',
  'compare Redis with the search index, document by document',
  {
    purpose:
      'Compares the search index with Redis, document by document. Writes can continue while it runs. See docs/operate/troubleshoot.md.',
    options: {
      repair: { text: 'Repair the differences, wait for the repairs to finish, and compare again.' },
      history: { text: 'Also report revisions that are missing from the history.' },
      json: { text: 'Print one JSON object per line: the findings, then the summary.' },
      all: { text: 'Print every finding, not only the first 1,000.' },
      index: { value: 'NAME', text: 'Compare this index instead of the live one.' },
    },
    exitCodes:
      '0 no differences, 1 differences found, 2 invalid options, 3 an engine is unreachable, 130 interrupted.',
    examples: ['audit', 'audit --repair --json'],
  },
  ({ values, env }) => {
    if (values.repair && values.index !== undefined) {
      throw new UsageError('Only the live index can be repaired. Remove --index or --repair.');
    }
    return withStoreConfig(env, (config, signal) => {
      const report = new AuditReport(values);
      return withEngines(config, (deps) => run(deps, values, report, signal)).finally(() => report.end());
    });
  },
);

interface Options {
  readonly repair: boolean;
  readonly history: boolean;
  readonly index: string | undefined;
}

/** Compares an index. With `--repair`, repairs and compares again, as long as the differences decrease. */
async function run(
  deps: Engines,
  options: Options,
  report: AuditReport,
  signal: AbortSignal,
): Promise<number> {
  let failedBefore: number | undefined;
  for (let before = Number.POSITIVE_INFINITY; ;) {
    const repair = new Repair(await readHorizon(deps.store));
    const { index, counts } = await compareOnce(deps, options.index, {
      history: options.history,
      signal,
      onFinding(finding, index) {
        repair.add(finding, index);
        return report.finding(finding, (key) => namePlan(deps.store, key));
      },
      onProgress: (progress) => report.progress(progress),
    });
    const differing = Object.values(counts.findings).reduce((sum, count) => sum + count, 0);
    failedBefore ??= counts.failed;
    if (differing === 0 || !options.repair || differing >= before) {
      // Plans that the index rejected during the repair are still wrong, but the comparison skips them. Count them
      // separately, so that the audit does not report success.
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
