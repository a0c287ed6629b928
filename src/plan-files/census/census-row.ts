/** One row of a census. Only the cells that are asked for are read, so only they can be problems. */
import { counties } from '../../places/counties.ts';
import { toState } from '../../plan/states.ts';
import type { GroupEmployee } from '../../plan/types.ts';
import { readAmount, readCounty, readWhole, saysNothing } from '../sheets/cells.ts';
import { squash } from '../sheets/header.ts';
import { type Place, Row, type TableRow, textOf } from '../sheets/row.ts';
import { describe } from '../sheets/unreadable.ts';
import type { CensusTable } from './census-table.ts';
import {
  type Coverage,
  hasLeft,
  hoursPerYear,
  type Relationship,
  readCoverage,
  readLongZipCode,
  readPay,
  readPayUnit,
  readRelationship,
  readTobacco,
  readWaived,
  saysWaived,
} from './values.ts';

export interface Member {
  readonly age: number;
  readonly relationship: Relationship;
  readonly usesTobacco?: boolean;
}

/** Beyond these, a date is more likely mistyped or in the wrong century. */
const plausibleAges = { self: [14, 99], spouse: [14, 99], dependent: [0, 75] } as const;
const maxHourlyPay = 500;
const minYearlyPay = 1_000;
/** A pay without a unit is yearly from here on: hardly a month's pay is so high. */
const minUnlabeledYearlyPay = 15_000;
/** A yearly salary that is taken for a paycheck comes out higher than this. */
const maxConvertedPay = 400_000;

export class CensusRow {
  /** Each names its row and column. */
  readonly problems: string[] = [];
  readonly place: Place;
  readonly #table: CensusTable;
  readonly #cells: TableRow['cells'];
  readonly #row: Row;

  constructor(table: CensusTable, row: TableRow) {
    this.place = row.place;
    this.#table = table;
    this.#cells = row.cells;
    this.#row = new Row([row], (cell) => {
      const value = cell.column === 'ssn' ? '' : cell.value;
      this.problems.push(describe({ ...cell, value, column: table.titles.get(cell.column) ?? cell.column }));
    });
  }

  refuse(column: string, problem?: string): undefined {
    this.#row.unreadable(column, problem);
  }

  get id(): string {
    return this.#row.text('id');
  }

  get name(): string {
    return (
      [this.#row.text('firstName'), this.#row.text('lastName')].join(' ').trim() || this.#row.text('name')
    );
  }

  /** The column that links a family. */
  get keyColumn(): string {
    return this.#row.has('ssn') ? 'ssn' : 'id';
  }

  /** Empty if the row has none. A spreadsheet may have made a number of it in some rows. */
  get key(): string {
    const text = this.#row.has('ssn') ? this.#row.text('ssn').replaceAll('-', '') : this.id;
    return text.toLowerCase().replace(/^0+(?=.)|\.0+$/g, '');
  }

  /** Whether the row is a total or a remark below the table. */
  get isFooter(): boolean {
    const texts = this.#cells.map(textOf).filter((text) => text !== '');
    const isLabeled = /^(?:(?:grand|sub) ?)?(?:totals?|count|sum|average)\b/i.test(texts[0] ?? '');
    const isRemark = texts.length === 1 && /\S+ \S+ \S+ \S|:/.test(texts[0] ?? '');
    return isLabeled ? this.#row.isBlank('birth') && this.#row.isBlank('relationship') : isRemark;
  }

  /** `unstated` if the cell is blank, and undefined if it is unreadable. */
  readRelationship(): Relationship | 'unstated' | undefined {
    if (this.#row.isBlank('relationship')) return 'unstated';
    if (!/^s$/i.test(this.#row.text('relationship')))
      return this.#row.require('relationship', readRelationship);
    if (this.#table.namesEmployees) return 'spouse';
    return this.refuse('relationship', 'may be the subscriber or a spouse: write EE or SP');
  }

  get hasLeft(): boolean {
    return hasLeft(this.#row.text('status'));
  }

  readCoverage(): Coverage {
    if (this.#row.read('waived', readWaived) || saysWaived(this.#row.text('status'))) return 'waived';
    return this.#row.read('coverage', readCoverage) ?? 'any';
  }

  /** Reads the person whose row this is. In a dependent's row, `Dependent DOB` comes before `Employee DOB`. */
  readMember(relationship: Relationship, withTobacco: boolean): Member | undefined {
    const isApart = relationship !== 'self' && this.#table.relatives.includes('dependent');
    return this.#readPerson(isApart ? 'dependent.' : '', relationship, withTobacco);
  }

  /** Reads the dependents who have columns in this row. */
  readRelatives(): Member[] {
    return this.#table.relatives.flatMap((person) => {
      if (this.#isAbsent(`${person}.birth`) && this.#isAbsent(`${person}.age`)) return [];
      const stated = this.#row.read(`${person}.relationship`, readRelationship);
      const isSpouse = person.startsWith('spouse') || stated === 'spouse';
      return this.#readPerson(`${person}.`, isSpouse ? 'spouse' : 'dependent', true) ?? [];
    });
  }

  #isAbsent(column: string): boolean {
    return this.#row.isBlank(column) || saysNothing(this.#row.text(column));
  }

  #readPerson(prefix: string, relationship: Relationship, withTobacco: boolean): Member | undefined {
    const [birth, stated] = [`${prefix}birth`, `${prefix}age`];
    const column = this.#row.has(stated) && (!this.#row.has(birth) || this.#isAbsent(birth)) ? stated : birth;
    const age = column === stated ? this.#row.require(stated, readStatedAge) : this.#readAge(birth);
    const usesTobacco = withTobacco && this.#row.read(`${prefix}tobacco`, readTobacco);
    if (age === undefined) return undefined;
    const [min, max] = plausibleAges[relationship];
    if (age < 0) return this.refuse(column, 'is after the effective date');
    if (age < min || age > max) return this.refuse(column, `makes this person ${age} years old: check it`);
    return { age, relationship, ...(usesTobacco && { usesTobacco }) };
  }

  #readAge(column: string): number | undefined {
    if (!/^[\d.]+$/.test(this.#row.text(column)) || this.#table.readAge(this.#row.text(column)) !== undefined)
      return this.#row.require(column, this.#table.readAge);
    return this.refuse(column, 'is not a full date, or may be two: write it as 1985-03-15');
  }

  /** Reads what an ICHRA needs to know about an employee. */
  readOffer(): Omit<GroupEmployee, 'people'> {
    const zipCode = this.#row.read('zipCode', readLongZipCode);
    const county = this.#readCounty(zipCode !== undefined);
    if ((zipCode ?? county) === undefined) this.refuse(this.#row.has('zipCode') ? 'zipCode' : 'county');
    const income = this.#readIncome();
    const allowance = this.#row.read('allowance', readAmount);
    return {
      ...(zipCode !== undefined && { zipCode }),
      ...(county !== undefined && { county }),
      ...(income !== undefined && { income: Math.round(income * 100) / 100 }),
      ...(allowance !== undefined && { allowance }),
    };
  }

  #readCounty(hasZipCode: boolean): string | undefined {
    if (this.#isAbsent('county')) return undefined;
    const text = this.#row.text('county');
    if (/\d/.test(text)) return this.#row.read('county', readCounty);
    const [name = '', state = this.#row.text('state')] = text.split(',');
    const named = countiesByName.get(toCountyKey(name)) ?? [];
    const [only, other] = named.filter((each) => state === '' || each.state === toState(state));
    if (only !== undefined && other === undefined) return only.county;
    return hasZipCode
      ? undefined
      : this.refuse('county', 'is not one known county: add the state or a ZIP code');
  }

  /** Payroll systems write 0 in the column that does not apply. */
  #readIncome(): number | undefined {
    const units = { income: 1, hourlyPay: hoursPerYear, yearlyPay: 1, monthlyPay: 12, pay: undefined };
    // They also calculate an hourly rate for salaried employees, and a yearly pay for hourly ones.
    const isHourly = readPayUnit(this.#row.text('payType')) === hoursPerYear;
    const order = isHourly
      ? (['income', 'hourlyPay', 'pay', 'yearlyPay', 'monthlyPay'] as const)
      : (['income', 'yearlyPay', 'monthlyPay', 'pay', 'hourlyPay'] as const);
    for (const column of order) {
      const { kind, value } = this.#row.cell(column, readPay);
      if (kind === 'unreadable') return undefined;
      if (value === undefined || value.amount === 0) continue;
      const { amount } = value;
      const times = value.timesPerYear ?? units[column] ?? this.#findPayUnit(amount);
      const max = times === hoursPerYear ? maxHourlyPay * times : times === 1 ? Infinity : maxConvertedPay;
      if (times !== undefined && amount * times >= minYearlyPay && amount * times <= max)
        return amount * times;
      return this.refuse(
        column,
        'may be for an hour, a paycheck or a year: write it as 20/hour or 52000/year',
      );
    }
    return undefined;
  }

  #findPayUnit(amount: number): number | undefined {
    const stated = readPayUnit(this.#row.text('payType'));
    if (stated !== undefined) return stated;
    // A frequency says how often people are paid, which need not be what the amount is for.
    if (amount >= minUnlabeledYearlyPay)
      return readPayUnit(this.#row.text('payFrequency')) === 12 ? undefined : 1;
    return amount < 100 ? hoursPerYear : readPayUnit(this.#row.text('payFrequency'));
  }
}

/** HR systems calculate ages such as 34.7. */
const readStatedAge = (text: string): number | undefined => readWhole(text.replace(/[.,]\d+$/, ''));

const toCountyKey = (name: string): string => squash(name.replace(/ (?:county|parish|borough)$/i, ''));

const countiesByName = Map.groupBy(counties.values(), ({ name }) =>
  toCountyKey(name.slice(0, -', TX'.length)),
);
