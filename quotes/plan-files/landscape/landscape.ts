/** Parses CMS's landscape file, which has a row of prices for each plan and county. Equal rows are kept once. */

import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import { readAmount, readRatingArea, readShare, readYear } from '../../../files/sheets/cells.ts';
import { squash } from '../../../files/sheets/header.ts';
import type { Notation } from '../../../files/sheets/notation.ts';
import { type Cell, nameTable, type Row, type TableRow, textOf } from '../../../files/sheets/row.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { splitVariant } from '../../../src/plan/id.ts';
import { toMetal } from '../../../src/plan/kind.ts';
import { toCents } from '../../../src/plan/money.ts';
import { toCurrentCodes } from '../../../src/plan/places/current-codes.ts';
import { readName, readState, requireCounty } from '../cms/values.ts';
import { findValueColumns, type ValueColumn } from './columns.ts';

/**
 * Special values in place of an amount. `unstated`: a blank cell or "Not Applicable." `included`: "Included in
 * Medical." `elsewhere`: "See Plan Brochure." `unreadable`: a cell that cannot be parsed, and has been reported.
 */
const unstated = -1;
export const [included, elsewhere, unreadable] = [-2, -3, -4];

/** The integer in `LandscapePlan.values` that stands for a 100% share of essential health benefits (EHB). */
export const wholeShare = 1_000_000;

/** What a row says about a plan, whatever the county. */
export interface LandscapePlan {
  /** The plan's ID without a suffix such as `-01`. */
  readonly id: string;
  readonly name: string | undefined;
  readonly issuer: string | undefined;
  readonly ratingArea: number | undefined;
  /** Undefined for CMS's own files, which have no column for the year. */
  readonly planYear: number | undefined;
  readonly isDental: boolean;
  /** Whether the plan is sold both to adults and as a child-only policy. */
  readonly isForAll: boolean;
  readonly hasUnreadableCell: boolean;
  /** Amounts in cents and shares in millionths, in the order of `Landscape.columns`. */
  readonly values: Int32Array;
}

export interface CountyRows {
  readonly offers: LandscapePlan[];
  /** The row of each offer. */
  readonly rows: number[];
  /** Whether a row has no readable plan ID, so that it may be meant for any plan. */
  isIncomplete: boolean;
}

const idColumn = 'Plan ID (Standard Component)';
const maxCents = 2 ** 31 - 1;

export class Landscape {
  /** The file's name in messages. */
  readonly name: string;
  readonly columns: readonly ValueColumn[];
  /** The file's rows, by state and county. */
  readonly states = new Map<string, Map<string, CountyRows>>();
  /** The IDs of plans that have a row with an unreadable county, and so could be listed in any county. */
  readonly unplaced = new Set<string>();
  /**
   * The most recently parsed row for each plan, rating area (price region), and year. A plan's rows for the counties of
   * one area usually have the same amounts, and then share this object to save memory.
   */
  readonly #offers = new Map<string, LandscapePlan>();
  /** Caches parsed deductibles and maximums: a few hundred distinct texts fill millions of cells. */
  readonly #limits = new Map<string, number>();
  readonly #values: Int32Array;

  constructor({ table, header }: CmsFile) {
    this.name = nameTable(table).replace(/,$/, '');
    this.columns = findValueColumns(header.texts);
    this.#values = new Int32Array(this.columns.length);
  }

  /**
   * Whether somebody has reduced the file to a map from counties to rating areas (price regions): it has no amounts,
   * and one row for each county.
   */
  get hasOnlyAreas(): boolean {
    const counties = [...this.states.values()].flatMap((ofState) => [...ofState.values()]);
    return this.columns.length === 0 && counties.every(({ offers }) => offers.length <= 1);
  }

  add(row: Row, { cells, place }: TableRow): void {
    const state = row.require('StateCode', readState);
    const county = state && requireCounty(row, 'FIPS County Code', state);
    const id = row.require(idColumn, readId, 'row');
    if (state === undefined || county === undefined) {
      if (id !== undefined) this.unplaced.add(id);
      return;
    }
    const offer = id === undefined ? undefined : this.#readOffer(row, cells, id);
    const ofState = getOrAdd(this.states, state, () => new Map<string, CountyRows>());
    for (const code of toCurrentCodes(county)) {
      const own = getOrAdd(ofState, code, () => ({ offers: [], rows: [], isIncomplete: false }));
      if (offer === undefined) own.isIncomplete = true;
      else {
        own.offers.push(offer);
        own.rows.push(place.row);
      }
    }
  }

  #readOffer(row: Row, cells: readonly Cell[], id: string): LandscapePlan {
    const values = this.#values;
    let index = 0;
    for (const column of this.columns) values[index++] = this.#readValue(row, column, cells[column.at] ?? '');
    const { kind, value: ratingArea } = row.cell('Rating Area', readRatingArea);
    const planYear = row.read('Plan Year', readYear) ?? row.read('BusinessYear', readYear);
    const key = `${id} ${ratingArea ?? kind} ${planYear}`;
    const known = this.#offers.get(key);
    if (known?.values.every((value, at) => value === values[at])) return known;
    const offer = {
      id,
      name: readName(row.text('Plan Marketing Name')),
      issuer: readName(row.text('Issuer Name')),
      ratingArea,
      planYear,
      isDental: ['high', 'low', 'dental'].includes(toMetal(row.text('Metal Level'))),
      isForAll: squash(row.text('Child Only Offering')) === 'allowsadultandchildonly',
      hasUnreadableCell: kind === 'unreadable' || values.includes(unreadable),
      values: values.slice(),
    };
    this.#offers.set(key, offer);
    return offer;
  }

  #readValue(row: Row, column: ValueColumn, cell: Cell): number {
    if (cell === '') return unstated;
    if (column.kind === 'share') return readShareCell(row, column.title);
    const isLimitText = column.kind === 'limit' && typeof cell === 'string';
    const known = isLimitText ? this.#limits.get(cell) : readPlainAmount(cell);
    if (known !== undefined) return known;
    const reading = row.cell(column.title, readValue);
    if (reading.kind === 'unreadable') return unreadable;
    const value = reading.value ?? unstated;
    if (isLimitText) this.#limits.set(cell, value);
    return value;
  }
}

const readId = (text: string): string | undefined =>
  readName(text) && splitVariant(text.toUpperCase()).standardId;

function readShareCell(row: Row, title: string): number {
  const { kind, value } = row.cell(title, (text) => readShare(text) ?? readShare(`${text}%`));
  if (kind === 'unreadable') return unreadable;
  return value === undefined ? unstated : Math.round(value * wholeShare);
}

/** A fast path for plain dollars and cents, which nearly all amounts are, and which every notation reads alike. */
function readPlainAmount(cell: Cell): number | undefined {
  if (typeof cell === 'object' && cell.kind === 'fault') return undefined;
  const text = textOf(cell);
  return /^\d{1,7}(?:\.\d\d?)?$/.test(text) ? toCents(Number(text)) : undefined;
}

function readValue(text: string, notation: Notation): number | undefined {
  if (/^included in medical$/i.test(text)) return included;
  if (/^see plan brochure$/i.test(text)) return elsewhere;
  // Some rates are not rounded: the point in `412.125` is a decimal point, because no premium is that high.
  const dollars = /^\d{3}\.\d{3}$/.test(text) ? Number(text) : readAmount(text, notation);
  return dollars === undefined || toCents(dollars) > maxCents ? undefined : toCents(dollars);
}
