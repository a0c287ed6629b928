/** The worker that converts files, so that the page stays responsive. Its bundle is loaded on first use. */

import { toReason } from '../../../lib/error-reason.ts';
import { ExplainedError } from '../../../lib/explained-error.ts';
import { type Book, readBook } from '../../../people-files/book/read-book.ts';
import type { Corrections } from '../../../people-files/census/open-census.ts';
import { type Census, readCensus } from '../../../people-files/census/read-census.ts';
import { type Review, ReviewError } from '../../../people-files/census/review.ts';
import type { Terms } from '../../../people-files/census/terms.ts';
import { type ChangeLine, describeChanges } from '../../../plan/document/describe.ts';
import { type Decision, isWritten, type Note } from '../../../plan-files/decision.ts';
import { type Declaration, describeDeclaration } from '../../../plan-files/declarations.ts';
import type { Difference } from '../../../plan-files/landscape/check.ts';
import { openFiles } from '../../../plan-files/layouts.ts';
import { readSteps } from '../../../plan-files/steps.ts';
import { type PlanAtRevision, PlanTable } from '../../../plan-files/table/plan-table.ts';
import type { components } from '../../../routes/generated/types.ts';
import type { UnreadableCell } from '../../../sheets/row.ts';
import type { Sheet } from '../../../sheets/sheet.ts';
import { describe } from '../../../sheets/unreadable.ts';
import { writeWorkbook } from '../../../sheets/write-workbook.ts';
import { findOrg } from '../find-org.ts';
import { FilesApi, SignedOutError, SinglePlans, toRevision } from './api.ts';
import { compareMarkets } from './markets.ts';
import { type MarketWrites, type Saved, Saving, Writes } from './writes.ts';

/** The tasks that the page can request, with their inputs and results. */
export interface Tasks {
  /** Says what files would change. */
  check(input: {
    readonly files: readonly File[];
    /** Whether to overwrite other people's changes. */
    readonly overwrites: boolean;
    /** Whether services that a file lacks are removed. */
    readonly removesMissing: boolean;
    /** Whether CMS files are only part of a market. */
    readonly isExtract: boolean;
    /** Whether implausible values are correct. */
    readonly isConfirmed: boolean;
  }): Checked;
  /** Writes the changes that `check` found, or those that remain. */
  save(input: object): Saved;
  /** Restores what was stored before `save`. */
  undo(input: object): Saved;
  /** Writes the plans of a list to a workbook. */
  download(input: { readonly query: string }): Downloaded;
  /** Reads an employer's census. */
  census(input: Spreadsheet & Pick<Terms, 'kind' | 'effectiveDate'>): Census | Stopped;
  /** Reads a broker's list of clients. */
  book(input: Spreadsheet & { readonly planYear: number }): Book | Stopped;
  /** Writes any sheets to a workbook. */
  write(input: { readonly sheets: readonly Sheet[] }): Blob;
}

export interface Spreadsheet {
  readonly file: File;
  readonly corrections: Corrections;
}

/** A spreadsheet that cannot be used as it was read. */
export interface Stopped {
  readonly stop: string;
  readonly review: Review;
}

/** A plan that would change, or that has changes that will not be applied. */
export interface CheckedPlan extends Pick<Decision, 'kind' | 'objectId'> {
  readonly name: string;
  readonly changes: readonly ChangeLine[];
  readonly notes: readonly Note[];
}

export interface Checked {
  readonly plans: readonly CheckedPlan[];
  /** How many plans would be written. */
  readonly writes: number;
  readonly unchanged: number;
  readonly cells: readonly string[];
  /** Whether some of the cells would be used if they were confirmed. */
  readonly hasImplausible: boolean;
  /** Why nothing can be imported until somebody says whether the files are an extract. */
  readonly refusal: string | undefined;
  /** What is missing from the result. */
  readonly gaps: readonly string[];
  /** Where the plans would differ from the landscape file. */
  readonly differences: readonly Difference[];
  readonly notes: readonly string[];
  /** What would be declared about markets. */
  readonly declarations: readonly string[];
  readonly declaresWholeMarket: boolean;
}

export interface Downloaded {
  readonly file: Blob;
  /** Plans that a table cannot hold, with the reason. */
  readonly left: readonly string[];
}

export type Request = {
  readonly [Name in keyof Tasks]: {
    readonly name: Name;
    readonly input: Parameters<Tasks[Name]>[0];
    readonly connection: { readonly url: string; readonly token: string };
  };
}[keyof Tasks];

/** A progress count, or the end of a task. A failure also has a result if something was saved. */
export type Response =
  | { readonly progress: number }
  | { readonly result?: unknown; readonly error?: string; readonly isSignedOut?: boolean };

const say = (response: Response) => postMessage(response);
const onProgress = (progress: number) => say({ progress });
let saving: Saving | undefined;
let formerMarkets: MarketWrites | undefined;

async function check(api: FilesApi, input: Parameters<Tasks['check']>[0]): Promise<Checked> {
  const files = await openFiles(input.files);
  if (files === undefined)
    throw new ExplainedError('This is not a table. Choose a workbook, a CSV file, or CMS Public Use Files.');
  const { overwrites, removesMissing } = input;
  const org = await findOrg(api.claims, () =>
    api.get<components['schemas']['PlanPage']>('/v1/plans?limit=1'),
  );
  const steps = readSteps(files, {
    org,
    scope: input.isExtract ? 'extract' : 'listed',
    isConfirmed: input.isConfirmed,
    stored: new SinglePlans(api, org),
    rules: { subject: api.claims.sub ?? '', overwrites, removesMissing },
  });
  const writes = new Writes(files.reason);
  const plans: CheckedPlan[] = [];
  const cells: UnreadableCell[] = [];
  const texts = { gap: new Set<string>(), note: new Set<string>() };
  const markets = { withdrawal: [] as Declaration[], declaration: [] as Declaration[] };
  const differences: Difference[] = [];
  let count = 0;
  let refusal: string | undefined;
  for await (const step of steps) {
    if (step.kind === 'cell') cells.push(step.cell);
    else if (step.kind === 'gap' || step.kind === 'note') texts[step.kind].add(step.text);
    else if (step.kind === 'difference') differences.push(step);
    else if (step.kind === 'refusal') refusal = step.text;
    else if (step.kind !== 'decision') markets[step.kind].push(step.declaration);
    else {
      const { decision } = step;
      const { objectId, label, plan, revision = 0, former } = decision;
      cells.push(...decision.cells);
      if (isWritten(decision)) writes.add({ objectId, label, revision, plan, former });
      if (decision.kind !== 'unchanged' || decision.notes.length > 0) plans.push(toChecked(decision));
      onProgress(++count);
    }
  }
  const { apply, undo } = await compareMarkets(api, markets.withdrawal, markets.declaration);
  saving = new Saving(api, writes, true, apply);
  formerMarkets = undo;
  return {
    plans,
    writes: writes.count,
    unchanged: count - plans.filter(({ kind }) => kind !== 'unchanged').length,
    cells: cells.map(describe),
    hasImplausible: cells.some(({ isImplausible }) => isImplausible),
    refusal,
    gaps: [...texts.gap],
    differences,
    notes: [...texts.note],
    declarations: apply.after.map(describeDeclaration),
    declaresWholeMarket: apply.after.some(({ body }) => body.benchmarkPlans !== undefined),
  };
}

function toChecked({ kind, objectId, plan, former, notes }: Decision): CheckedPlan {
  const changes =
    kind === 'changed' && former !== undefined && plan !== undefined ? describeChanges(former, plan) : [];
  return { kind, objectId, name: (plan ?? former)?.planName ?? objectId, changes, notes };
}

async function download(api: FilesApi, { query }: Parameters<Tasks['download']>[0]): Promise<Downloaded> {
  const table = new PlanTable();
  const [plans, left]: [PlanAtRevision[], string[]] = [[], []];
  let cursor: string | undefined;
  do {
    const parameters = new URLSearchParams(query);
    parameters.set('include', 'plan');
    parameters.set('limit', '20');
    if (cursor !== undefined) parameters.set('cursor', cursor);
    const page = await api.get<components['schemas']['PlanPage']>(`/v1/plans?${parameters}`);
    for (const { plan, etag } of page?.items ?? []) {
      // It was deleted meanwhile.
      if (plan === undefined) continue;
      const found = { plan, revision: toRevision(etag) };
      const loss = table.add(found);
      if (loss === undefined) plans.push(found);
      else left.push(`${plan.planName ?? plan.objectId}: ${loss}.`);
    }
    onProgress(plans.length);
    cursor = page?.cursor;
  } while (cursor !== undefined);
  return { file: await table.toWorkbook(() => plans), left };
}

const isSaving = (name: keyof Tasks): boolean => name === 'save' || name === 'undo';

function toStopped(error: unknown): Stopped {
  if (!(error instanceof ReviewError)) throw error;
  return { stop: error.message, review: error.review };
}

async function run({ name, input, connection }: Request): Promise<unknown> {
  if (name === 'write') return await writeWorkbook(input.sheets);
  if (name === 'census')
    return await readCensus(input.file, input.kind, input.effectiveDate, input.corrections).catch(toStopped);
  if (name === 'book') return await readBook(input.file, input.planYear, input.corrections).catch(toStopped);
  const api = new FilesApi(connection);
  if (name === 'check') return await check(api, input);
  if (name === 'download') return await download(api, input);
  if (saving === undefined) throw new ExplainedError('There is nothing to save.');
  if (name === 'undo') saving = new Saving(api, saving.undo, false, formerMarkets);
  return await saving.run(onProgress);
}

function listFiles({ name, input }: Request): readonly File[] {
  if (name === 'census' || name === 'book') return [input.file];
  return name === 'check' ? input.files : [];
}

/** Whether the files can still be read. Browsers refuse if a file was saved or removed after it was chosen. */
async function areReadable(files: readonly File[]): Promise<boolean> {
  const beginnings = files.map((file) => file.slice(0, 1).arrayBuffer());
  return (await Promise.allSettled(beginnings)).every(({ status }) => status === 'fulfilled');
}

addEventListener('message', async ({ data }: MessageEvent<Request | 'stop'>) => {
  if (data === 'stop') {
    if (saving !== undefined) saving.isStopped = true;
    return;
  }
  try {
    say({ result: await run(data) });
  } catch (error) {
    const isStale = !(await areReadable(listFiles(data)));
    say({
      error: isStale
        ? 'The file has changed or is in use. Save it, close it in other programs, and choose it again.'
        : toReason(error),
      isSignedOut: error instanceof SignedOutError,
      ...(isSaving(data.name) && { result: saving?.result }),
    });
  }
});
