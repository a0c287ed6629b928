import { describeDeclaration } from '../../../insurance/plan-files/declarations.ts';
import { compareMarkets } from '../../../insurance/plan-files/declare.ts';
import { openJson } from '../../../insurance/plan-files/json/open-json.ts';
import { openFiles, type PlanFiles } from '../../../insurance/plan-files/layouts.ts';
import { type Review, type ReviewOptions, reviewFiles } from '../../../insurance/plan-files/review/review.ts';
import { describe } from '../../../insurance/sheets/unreadable.ts';
import { toOwner } from '../../me.ts';
import { type FilesApi, SinglePlans } from './api.ts';
import { Import } from './writes.ts';

export interface CheckRules extends Pick<ReviewOptions, 'completes' | 'isConfirmed'> {
  /** Whether to overwrite other people's changes. */
  readonly overwrites: boolean;
  /** Whether the user's own edits since the export stay. */
  readonly keepsEdits?: boolean;
  /** Whether services that a file lacks are removed. */
  readonly removesMissing: boolean;
  /** Whether CMS files are only part of a market. */
  readonly isExtract: boolean;
  /** Owns the plans of a table. Default: the account's organization. */
  readonly org?: string | undefined;
}

export interface Checked extends Omit<Review, 'cells' | 'writes' | 'withdrawals' | 'declarations'> {
  /** How many plans would be written. */
  readonly writes: number;
  readonly cells: readonly string[];
  /** Whether some of the cells would be used if they were confirmed. */
  readonly hasImplausible: boolean;
  /** What would be declared about markets. */
  readonly declarations: readonly string[];
  readonly declaresWholeMarket: boolean;
  /** The name that the change set must have; undefined if the user may choose it. */
  readonly reason: string | undefined;
}

/** Says what files would change, and prepares their import. */
export async function check(
  api: FilesApi,
  chosen: readonly File[],
  { overwrites, keepsEdits, removesMissing, isExtract, isConfirmed, completes, org: named }: CheckRules,
  onProgress: (variants: number) => void,
): Promise<{ readonly checked: Checked; readonly prepared: Import }> {
  const files = await open(api, chosen);
  const me = await api.readMe();
  const org = toOwner(me, named);
  const stored = new SinglePlans(api, org);
  const { cells, writes, withdrawals, declarations, ...review } = await reviewFiles(files, {
    org,
    scope: isExtract ? 'extract' : 'listed',
    isConfirmed,
    completes,
    stored,
    rules: { subject: me.subject ?? '', overwrites, keepsEdits, removesMissing },
    onProgress,
  });
  const markets = await compareMarkets(stored, withdrawals, declarations);
  const checked = {
    ...review,
    writes: writes.length,
    cells: cells.map(describe),
    hasImplausible: cells.some(({ isImplausible }) => isImplausible),
    declarations: markets.apply.after.map(describeDeclaration),
    declaresWholeMarket: markets.apply.after.some(({ body }) => body.benchmarkPlans !== undefined),
    reason: files?.reason,
  };
  return { checked, prepared: new Import(writes, markets) };
}

async function open(api: FilesApi, files: readonly File[]): Promise<PlanFiles | undefined> {
  const [first] = files;
  if (first === undefined) return undefined;
  return (await openFiles(files)) ?? openJson(first, (value) => api.findFault(value));
}
