/**
 * Turns `drugs.json` files into each insurer's lists. Half a list would say "not covered" for the other half, so an
 * insurer gets lists only if every file that names it was read to the end.
 */

import type { Chunks } from '../../../files/text/decode.ts';
import { findNow } from '../../../src/lib/days.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import type { DrugLists } from '../../../src/plan/types.ts';
import { ListBuilder } from '../../rules/drugs/list-builder.ts';
import type { Insurer } from './insurers.ts';
import { type DrugRecord, type Row, readRecords } from './records.ts';

export interface ListFile {
  readonly name: string;
  /** When the insurer last changed it, as `2026-11-01`. Only the insurer's server can tell. */
  readonly date?: string | undefined;
  readonly size: number;
  read(): Chunks;
}

export interface CollectOptions {
  /** Rows for the plans of others are skipped. */
  readonly insurers: readonly Insurer[];
  /** Whether it is known that every file belongs to all of them. Otherwise, a file belongs to those that it names. */
  readonly isOneSource?: boolean | undefined;
  /** Whether to build lists despite drugs whose plans or years are unreadable. They then never say that a drug is not covered. */
  readonly isConfirmed: boolean;
  readonly signal: AbortSignal;
  onProgress(bytes: number): void;
}

export interface Collected {
  readonly built: { readonly insurer: Insurer; readonly lists: DrugLists }[];
  /** Each has the insurers that get no lists because of it. */
  readonly faults: { readonly text: string; readonly insurers: readonly Insurer[] }[];
  readonly warnings: string[];
  readonly skipped: { otherPlans: number; otherYears: number };
}

export async function collectLists(files: readonly ListFile[], options: CollectOptions): Promise<Collected> {
  const rows = new Rows(options.insurers);
  const faults: Collected['faults'] = [];
  const warnings: string[] = [];
  const partial = new Set<Insurer>();
  for (const file of files) {
    const issuerIds = new Set<string>();
    const listOwners = () =>
      options.insurers.filter(
        ({ issuerId }) => options.isOneSource || issuerIds.size === 0 || issuerIds.has(issuerId),
      );
    const unreadable = new Entries();
    const uncoded = new Entries();
    let hasDrugs = false;
    try {
      for await (const record of readRecords(watch(file.read(), options))) {
        hasDrugs ||= record.rows !== undefined;
        for (const { planId = '' } of record.rows ?? [])
          if (/^\d{5}/.test(planId)) issuerIds.add(planId.slice(0, 5));
        const property = rows.add(record, file.date);
        if (property !== undefined) (property === 'rxnorm_id' ? uncoded : unreadable).add(record, property);
      }
      if (!hasDrugs && unreadable.count > 0) throw new ExplainedError('it is not a list of drugs');
    } catch (error) {
      if (!(error instanceof ExplainedError)) throw error;
      faults.push({ text: `${file.name}: ${error.message.replace(/\.$/, '')}.`, insurers: listOwners() });
      continue;
    }
    if (uncoded.count > 0)
      warnings.push(
        `Warning: ${file.name}: ${uncoded.describe()}. Such an entry is skipped, and any drug that its insurer's lists lack is "unknown".`,
      );
    if (hasDrugs && unreadable.count === 0) continue;
    if (!options.isConfirmed) {
      const text = hasDrugs
        ? `${unreadable.describe()}. Add --confirm-values to import the rest; any drug that it lacks is then "unknown".`
        : 'it has no drugs, so it may be a failed download. Add --confirm-values if it is meant to be empty.';
      faults.push({ text: `${file.name}: ${text}`, insurers: listOwners() });
    } else if (hasDrugs) for (const insurer of listOwners()) partial.add(insurer);
  }
  for (const insurer of rows.withUncoded)
    if (!rows.byInsurer.has(insurer))
      faults.push({ text: `No drug of insurer ${insurer.issuerId} has a code.`, insurers: [insurer] });
  const failed = new Set(faults.flatMap(({ insurers }) => insurers));
  const today = findNow().toISOString().slice(0, 10);
  const built = [...rows.byInsurer]
    .filter(([insurer]) => !failed.has(insurer))
    .map(([insurer, { builder, date, lacksYears }]) => ({
      insurer,
      lists: {
        ...builder.build(date ?? today),
        ...(date === undefined && { isUndated: true }),
        ...(lacksYears && { lacksYears }),
        ...((partial.has(insurer) || rows.withUncoded.has(insurer)) && { isPartial: true }),
      },
    }));
  return { built, faults, warnings, skipped: rows.skipped };
}

/** The entries of a file that have a fault. */
class Entries {
  count = 0;
  #first = '';

  add({ number }: DrugRecord, property: string): void {
    if (this.count++ === 0) this.#first = `drug ${number} has no readable ${property}`;
  }

  describe(): string {
    return this.#first + (this.count > 1 ? ` (${this.count.toLocaleString('en-US')} such drugs in all)` : '');
  }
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
  /** The date is that of the insurer's oldest file, which is unknown if one has none. */
  readonly byInsurer = new Map<
    Insurer,
    { readonly builder: ListBuilder; date: string | undefined; lacksYears: boolean }
  >();
  /** The insurers that have a drug without a code. */
  readonly withUncoded = new Set<Insurer>();
  readonly skipped = { otherPlans: 0, otherYears: 0 };
  /** A plan's insurer in each year that the plan is stored for. */
  readonly #byPlan = new Map<string, Insurer[]>();

  constructor(insurers: readonly Insurer[]) {
    for (const insurer of insurers)
      for (const planId of insurer.planIds) getOrAdd(this.#byPlan, planId, () => []).push(insurer);
  }

  /** Returns the name of a property that it needs but cannot read. */
  add({ rxcui, rows }: DrugRecord, date: string | undefined): string | undefined {
    let unreadable = rows === undefined ? 'plans' : undefined;
    for (const row of rows ?? []) {
      const { planId, years } = row;
      const stored = this.#byPlan.get(planId ?? '');
      const wanted = stored && years && chooseYears(row, years, stored);
      if (planId === undefined) unreadable = 'plan_id';
      else if (stored === undefined) this.skipped.otherPlans++;
      else if (wanted === undefined) unreadable = 'years';
      else if (wanted.length === 0) this.skipped.otherYears++;
      else if (rxcui === undefined) {
        unreadable ??= 'rxnorm_id';
        for (const insurer of wanted) this.withUncoded.add(insurer);
      } else for (const insurer of wanted) this.#addRow(insurer, planId, rxcui, row, date);
    }
    return unreadable;
  }

  #addRow(insurer: Insurer, planId: string, rxcui: number, row: Row, date: string | undefined): void {
    const found = getOrAdd(this.byInsurer, insurer, () => ({
      builder: new ListBuilder(),
      date,
      lacksYears: false,
    }));
    if (found.date !== undefined && (date === undefined || date < found.date)) found.date = date;
    found.lacksYears ||= row.years?.length === 0;
    if (!found.builder.add(planId, rxcui, row.terms))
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
