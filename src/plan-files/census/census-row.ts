/** One row of a census. Only the cells that are asked for are read, so only they can be problems. */
import { readDay, readWhole, readYesNo, saysNothing } from '../sheets/cells.ts';
import { type Place, Row, type TableRow, textOf } from '../sheets/row.ts';
import { describe } from '../sheets/unreadable.ts';
import type { CensusTable } from './census-table.ts';
import { readOfferCells } from './offer-cells.ts';
import {
  type Coverage,
  type Relationship,
  readCoverage,
  readRelationship,
  readStatus,
  readTobacco,
  readWaived,
} from './values.ts';

export interface Member {
  readonly age: number;
  readonly relationship: Relationship;
  readonly usesTobacco?: boolean;
}

/** Beyond these, a date is more likely mistyped or in the wrong century. */
const plausibleAges = { self: [14, 99], spouse: [14, 99], dependent: [0, 75] } as const;

/** Begins the columns of a file that has `Dependent DOB` or `Dependent name` next to the employee's. */
const apart = 'dependent.';

export class CensusRow {
  /** Each names its row and column. */
  readonly problems: string[] = [];
  readonly place: Place;
  readonly table: CensusTable;
  readonly #cells: TableRow['cells'];
  readonly #row: Row;

  constructor(table: CensusTable, row: TableRow) {
    this.place = row.place;
    this.table = table;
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
    return this.#readName('');
  }

  /** The date of birth or the age, as written. */
  get birth(): string {
    return this.#row.text('birth') || this.#row.text('age');
  }

  #readName(prefix: string): string {
    const parts = [this.#row.text(`${prefix}firstName`), this.#row.text(`${prefix}lastName`)];
    return parts.join(' ').trim() || this.#row.text(`${prefix}name`);
  }

  /** The column that links a family. Where dependents have columns of their own, the name is the employee's. */
  get keyColumn(): string {
    const names = this.table.hasDependentColumns ? ['lastName', 'name'] : [];
    return ['ssn', 'id', ...names].find((column) => this.#row.has(column)) ?? 'id';
  }

  /** Empty if the row has none. A spreadsheet may have made a number of it in some rows. */
  get key(): string {
    const column = this.keyColumn;
    if (column !== 'ssn' && column !== 'id') return this.name.toLowerCase();
    const text = column === 'ssn' ? this.#row.text('ssn').replaceAll('-', '') : this.id;
    return text.toLowerCase().replace(/^0+(?=.)|\.0+$/g, '');
  }

  /** Returns the name and date of birth, which tell that someone is listed twice; undefined without either. */
  identify(relationship: Relationship): string | undefined {
    const isApart = relationship !== 'self' && this.table.hasDependentColumns;
    const name = this.#readName(isApart ? apart : '');
    const birth = this.#row.text(`${this.#toPrefix(relationship)}birth`);
    return name === '' || birth === '' ? undefined : `${name} ${birth}`.toLowerCase();
  }

  /** Whether the row is a total or a remark below the table. */
  get isFooter(): boolean {
    const [first = '', ...others] = this.#cells.map(textOf).filter((text) => text !== '');
    if (/^(?:(?:grand|sub) ?)?totals?\b/i.test(first))
      return this.#isAbsent('birth') && this.#isAbsent('relationship');
    return others.length === 0 && /:|^\W+$|^(?:\S+ ){5}|^[a-z]+ .*\d/i.test(first);
  }

  /** Whether the row describes the employee, and perhaps a dependent beside them. */
  get repeatsEmployee(): boolean {
    return this.#toPrefix('dependent') === apart && this.#hasPerson('', ['birth', 'age']);
  }

  get hasDependentBeside(): boolean {
    return this.#hasPerson(apart);
  }

  /** `unstated` if the cell is blank, and undefined if it is unreadable. */
  readRelationship(): Relationship | 'unstated' | undefined {
    if (this.#row.isBlank('relationship')) return 'unstated';
    if (!/^s$/i.test(this.#row.text('relationship')))
      return this.#row.require('relationship', readRelationship);
    if (this.table.namesEmployees || this.hasDependentBeside) return 'spouse';
    return this.refuse('relationship', 'could be the subscriber or a spouse: write EE or SP');
  }

  /** Whether the employee is not offered coverage on the effective date. */
  get hasLeft(): boolean {
    const [isActive, status] = [this.#row.read('active', readYesNo), this.#row.read('status', readStatus)];
    if (isActive === false || status === 'left') return true;
    const end = this.#row.read('endDate', readDay);
    if (end === undefined || end >= this.table.day) return false;
    if (isActive === undefined && status === undefined) return true;
    this.refuse('endDate', 'is before the effective date, but the employee is active: clear one of the two');
    return false;
  }

  readCoverage(): Coverage {
    if (this.#row.read('waived', readWaived) || this.#row.read('status', readStatus) === 'waived')
      return 'waived';
    return this.#row.read('coverage', readCoverage) ?? 'any';
  }

  readMember(relationship: Relationship, withTobacco: boolean): Member | undefined {
    return this.#readPerson(this.#toPrefix(relationship), relationship, withTobacco);
  }

  /** Reads the dependents who have columns such as `Spouse DOB` in this row. */
  readRelatives(): Member[] {
    return this.table.relatives.flatMap((person) => {
      if (!this.#hasPerson(`${person}.`)) return [];
      const isSpouse =
        person.startsWith('spouse') ||
        /^s$/i.test(this.#row.text(`${person}.relationship`)) ||
        this.#row.read(`${person}.relationship`, readRelationship) === 'spouse';
      return this.#readPerson(`${person}.`, isSpouse ? 'spouse' : 'dependent', true) ?? [];
    });
  }

  readOffer() {
    return readOfferCells(this.#row, this.table.titles);
  }

  #toPrefix(relationship: Relationship): string {
    return relationship !== 'self' && (this.#row.has(`${apart}birth`) || this.#row.has(`${apart}age`))
      ? apart
      : '';
  }

  #isAbsent(column: string): boolean {
    return this.#row.isBlank(column) || saysNothing(this.#row.text(column));
  }

  #hasPerson(prefix: string, columns = ['birth', 'age', 'name', 'firstName']): boolean {
    return columns.some((column) => !this.#isAbsent(prefix + column));
  }

  #readPerson(prefix: string, relationship: Relationship, withTobacco: boolean): Member | undefined {
    const [birth, stated] = [`${prefix}birth`, `${prefix}age`];
    if (!this.#row.has(birth) && !this.#row.has(stated))
      return this.refuse(
        this.#row.has(`${prefix}name`) ? `${prefix}name` : `${prefix}firstName`,
        'has no date of birth',
      );
    const column = this.#row.has(stated) && this.#isAbsent(birth) ? stated : birth;
    const age = column === stated ? this.#row.require(stated, readStatedAge) : this.#readAge(birth);
    const usesTobacco = withTobacco && this.#row.read(`${prefix}tobacco`, readTobacco);
    if (age === undefined) return undefined;
    const [min, max] = plausibleAges[relationship];
    if (age < 0) return this.refuse(column, 'is after the effective date');
    if (age < min || age > max) return this.refuse(column, `makes this person ${age} years old: check it`);
    return { age, relationship, ...(usesTobacco && { usesTobacco }) };
  }

  #readAge(column: string): number | undefined {
    const text = this.#row.text(column);
    if (!/^[\d.]+$/.test(text) || this.table.readAge(text) !== undefined)
      return this.#row.require(column, this.table.readAge);
    return this.refuse(column, 'is not a full date, or may be two: write it as 1985-03-15');
  }
}

/** HR systems calculate ages such as 34.7. `5,8` is two children. */
const readStatedAge = (text: string): number | undefined => readWhole(text.replace(/\.\d+$/, ''));
