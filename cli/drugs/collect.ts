/**
 * Turns `drugs.json` files into each insurer's lists. Half a list would say "not covered" for the other half, so an
 * insurer gets lists only if every file that names it was read to the end.
 */
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { ListBuilder } from '../../src/plan/drugs/list-builder.ts';
import type { DrugLists } from '../../src/plan/types.ts';
import { getOrAdd } from '../../src/plan-files/cms/values.ts';
import type { Chunks } from '../../src/plan-files/sheets/decode.ts';
import type { Insurer } from './insurers.ts';
import { type DrugRecord, type Row, readRecords } from './records.ts';

export interface ListFile {
  readonly name: string;
  /** When it was last changed, as `2026-11-01`. */
  readonly date: string;
  readonly size: number;
  read(): Chunks;
}

export interface CollectOptions {
  /** Rows for the plans of others are skipped. */
  readonly insurers: readonly Insurer[];
  /** Whether it is known that every file belongs to all of them. Otherwise, a file belongs to those that it names. */
  readonly isOneSource?: boolean | undefined;
  /** Whether to build lists despite unreadable drugs. They then never say that a drug is not covered. */
  readonly isConfirmed: boolean;
  readonly signal: AbortSignal;
  onProgress(bytes: number): void;
}

export interface Collected {
  readonly built: { readonly insurer: Insurer; readonly lists: DrugLists }[];
  /** Each has the insurers that get no lists because of it. */
  readonly faults: { readonly text: string; readonly insurers: readonly Insurer[] }[];
  readonly skipped: { otherPlans: number; otherYears: number };
}

export async function collectLists(files: readonly ListFile[], options: CollectOptions): Promise<Collected> {
  const rows = new Rows(options.insurers);
  const faults: Collected['faults'] = [];
  const partial = new Set<Insurer>();
  for (const file of files) {
    const issuerIds = new Set<string>();
    const listOwners = () =>
      options.insurers.filter(
        ({ issuerId }) => options.isOneSource || issuerIds.size === 0 || issuerIds.has(issuerId),
      );
    const unreadable = { first: '', count: 0 };
    try {
      for await (const record of readRecords(watch(file.read(), options))) {
        for (const { planId = '' } of record.rows ?? [])
          if (/^\d{5}/.test(planId)) issuerIds.add(planId.slice(0, 5));
        const property = rows.add(record, file.date);
        if (property !== undefined && unreadable.count++ === 0)
          unreadable.first = `drug ${record.number} has no readable ${property}`;
      }
    } catch (error) {
      if (!(error instanceof ExplainedError)) throw error;
      faults.push({ text: `${file.name}: ${error.message.replace(/\.$/, '')}.`, insurers: listOwners() });
      continue;
    }
    if (unreadable.count === 0) continue;
    if (options.isConfirmed) for (const insurer of listOwners()) partial.add(insurer);
    else {
      const others =
        unreadable.count > 1 ? ` (${unreadable.count.toLocaleString('en-US')} such drugs in all)` : '';
      const text = `${file.name}: ${unreadable.first}${others}. Add --confirm-values to import the rest; any drug that it lacks is then "unknown".`;
      faults.push({ text, insurers: listOwners() });
    }
  }
  const failed = new Set(faults.flatMap(({ insurers }) => insurers));
  const built = [...rows.byInsurer]
    .filter(([insurer]) => !failed.has(insurer))
    .map(([insurer, { builder, date }]) => ({
      insurer,
      lists: { ...builder.build(date), ...(partial.has(insurer) && { isPartial: true }) },
    }));
  return { built, faults, skipped: rows.skipped };
}

async function* watch(source: Chunks, { signal, onProgress }: CollectOptions): Chunks {
  for await (const chunk of source) {
    signal.throwIfAborted();
    onProgress(chunk.length);
    yield chunk;
  }
}

/** Sorts rows by insurer and year. */
class Rows {
  /** The date is that of the insurer's oldest file. */
  readonly byInsurer = new Map<Insurer, { readonly builder: ListBuilder; date: string }>();
  readonly skipped = { otherPlans: 0, otherYears: 0 };
  /** A plan's insurer in each year that the plan is stored for. */
  readonly #byPlan = new Map<string, Insurer[]>();

  constructor(insurers: readonly Insurer[]) {
    for (const insurer of insurers)
      for (const planId of insurer.planIds) getOrAdd(this.#byPlan, planId, () => []).push(insurer);
  }

  /** Returns the name of a property that it needs but cannot read. */
  add({ rxcui, rows }: DrugRecord, date: string): string | undefined {
    let unreadable = rows === undefined ? 'plans' : undefined;
    for (const row of rows ?? []) {
      const { planId, years } = row;
      const stored = this.#byPlan.get(planId ?? '');
      const wanted = stored && years && chooseYears(row, years, stored);
      if (planId === undefined) unreadable = 'plan_id';
      else if (stored === undefined) this.skipped.otherPlans++;
      else if (wanted === undefined) unreadable = 'years';
      else if (wanted.length === 0) this.skipped.otherYears++;
      else if (rxcui === undefined) unreadable = 'rxnorm_id';
      else for (const insurer of wanted) this.#addRow(insurer, planId, rxcui, row, date);
    }
    return unreadable;
  }

  #addRow(insurer: Insurer, planId: string, rxcui: number, { terms }: Row, date: string): void {
    const found = getOrAdd(this.byInsurer, insurer, () => ({ builder: new ListBuilder(), date }));
    if (date < found.date) found.date = date;
    if (!found.builder.add(planId, rxcui, terms))
      throw new ExplainedError(
        'it has more than 50,000 drugs or 2,000 combinations of tier and restrictions',
      );
  }
}

function chooseYears(
  { planId }: Row,
  years: readonly number[],
  stored: readonly Insurer[],
): readonly Insurer[] {
  if (years.length > 0) return stored.filter(({ planYear }) => years.includes(planYear));
  if (stored.length === 1) return stored;
  const choices = stored.map(({ planYear }) => planYear).join(' and ');
  throw new ExplainedError(
    `it has no years for plan ${planId}, which is stored for ${choices}. Choose one with --year`,
  );
}
