/**
 * Distinguishes catalogs (tables with one row per plan) from the other file layouts, whose detection is so lenient that
 * it also matches companies' own sheets.
 */

import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { findSaved } from '../../columns/corrections.ts';
import { textOf } from '../../sheets/row.ts';
import { explainQuotedLines } from '../../sheets/stray-quotes.ts';
import type { Table } from '../../sheets/table.ts';
import { recognize } from '../cms/kinds.ts';
import { findHeaderFaults, readHeader } from '../table/columns.ts';
import { findRateHeader, isRateColumn } from '../table/premium-table.ts';
import { isSerffTemplate } from '../unread-layouts.ts';
import { isOwnHeader } from './columns.ts';
import type { ColumnChoices } from './review-types.ts';

/** Thrown if another layout's reader refuses files that could be read as a catalog, should the user choose that. */
export class OtherLayoutError extends ExplainedError {
  constructor(cause: ExplainedError) {
    super(
      `${cause.message}\nIf the table has one row for each plan instead, confirm what its columns mean.`,
      { cause },
    );
  }
}

/** Which other layout a table resembles. `faulty`: its header seems meant for another layout, but is invalid there. */
type Resemblance = 'simple table' | 'other file' | 'faulty' | undefined;

function findResemblance(table: Table): Resemblance {
  const rateNames = findRateHeader(table)?.texts.filter(Boolean);
  const names = readHeader(table)?.names ?? [];
  if (rateNames?.every(isRateColumn) || findHeaderFaults(names).length === 0) return 'simple table';
  if (isSerffTemplate(table) || explainQuotedLines(table) !== undefined) return 'other file';
  const cms = recognize(table);
  const missing = cms?.kind.needs.filter((name) => cms.columns.findMissing([name]) !== undefined);
  if (missing?.length === 0) return 'other file';
  const hasMostlyRates =
    rateNames !== undefined && rateNames.filter(isRateColumn).length > rateNames.length / 2;
  // A column named `benefit` does not prove that there is a row per benefit. A company may use it for Medical or
  // Dental.
  const hasBenefitRows =
    names.includes('benefit') &&
    (names.includes('covered') || (names.includes('planYear') && names.includes('copay')));
  return missing?.length === 1 || hasMostlyRates || hasBenefitRows ? 'faulty' : undefined;
}

export const hasFaultyHeader = (table: Table): boolean => findResemblance(table) === 'faulty';

/** Whether these are the headers of a catalog that needs no confirmation. */
const areOwnHeaders = (titles: readonly string[]): boolean =>
  titles.length > 1 &&
  (titles.includes('objectId') || titles.includes('plan')) &&
  new Set(titles).size === titles.length &&
  titles.every(isOwnHeader);

/**
 * Whether a sheet looks like a Planbase export, possibly with added columns. The headers that an export writes can then
 * be trusted to have their usual meaning.
 */
export const isLikeExport = (titles: readonly string[]): boolean =>
  areOwnHeaders(titles) || titles.includes('objectId');

/** Finds the row, counted from 1, that has Planbase's own headers or saved ones. */
export function findKnownHeaderRow(table: Table, { saved = [] }: ColumnChoices = {}): number | undefined {
  const at = table.beginning
    .map((cells) => cells.map(textOf).filter(Boolean))
    .findIndex((titles) => areOwnHeaders(titles) || findSaved(saved, titles) !== undefined);
  return at === -1 ? undefined : at + 1;
}

/**
 * Whether the tables of an import should be tried as catalogs. False if one is a simple table (Planbase's format with a
 * row per benefit or rating area). Also false if one resembles another layout, unless `choices` treat it as a catalog,
 * or it has a catalog's standard or saved headers.
 */
export function mayBeCatalogs(tables: readonly Table[], choices: ColumnChoices = {}): boolean {
  const { isCatalog, isAccepted, given = [] } = choices;
  const isChosen = isCatalog || isAccepted || given.length > 0;
  return tables.every((table) => {
    const resemblance = findResemblance(table);
    if (resemblance === 'simple table') return false;
    return resemblance === undefined || isChosen || findKnownHeaderRow(table, choices) !== undefined;
  });
}
