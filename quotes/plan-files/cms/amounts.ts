/** Reads the deductibles and out-of-pocket maximums in a row of the Plan Attributes file. */

import { readAmount, readYesNo, saysNothing } from '../../../files/sheets/cells.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { type Amounts, type PerPersonAmounts, present } from '../../../src/plan/rates/make.ts';

/** Amounts are for medical care and drugs together (`TEHB`), or separate (`MEHB`, `DEHB`). */
const [together, separate] = [['TEHB'], ['MEHB', 'DEHB']] as const;

type ToColumn = (insurance: string, tier: string, whom: string) => string;
const toDeductible: ToColumn = (insurance, tier, whom) => `${insurance}Ded${tier}${whom}`;
const toMaximum: ToColumn = (insurance, tier, whom) => `${insurance}${tier}${whom}MOOP`;

const forIndividual = ['Individual'];
/**
 * `Family` was the column's name until 2015. State-based exchanges still use it, for
 * `$9100 per person | $18200 per group`.
 */
const forFamily = ['FamilyPerGroup', 'Family'];
const toGroupPart = (text: string): string => text.replace(/^.*\|\s*/, '');
const toPersonPart = (text: string): string => text.replace(/\s*\|.*$/, '');

/** These two headers are swapped in the files for states that run their own exchange (insurance marketplace). */
const [drugFamily, drugSecondTier] = ['DEHBInnTier1FamilyMOOP', 'DEHBInnTier2IndividualMOOP'];

/**
 * Returns the column that really has a header's amount. The swap is detected by the `|` that only family amounts
 * contain, so a correct file is read unchanged.
 */
function locate(row: Row, column: string): string {
  if (column !== drugFamily && column !== drugSecondTier) return column;
  const isSwapped = row.text(drugSecondTier).includes('|') && !row.text(drugFamily).includes('|');
  if (!isSwapped) return column;
  return column === drugFamily ? drugSecondTier : drugFamily;
}

/** One deductible or maximum. An amount is undefined if it does not apply, or is unreadable. */
interface Threshold {
  readonly individual: number | undefined;
  readonly family: number | undefined;
  readonly perPerson: number | undefined;
}

/** Reads the amounts in network. Returns undefined if the individual deductible is blank or unreadable. */
export function readOwnAmounts(row: Row): (Amounts & PerPersonAmounts) | undefined {
  const columns = new AmountColumns(row, ['InnTier1', 'CombInnOon']);
  const { medical, drugs, maximum, deductibleColumn } = columns.readAll();
  if (deductibleColumn === undefined) {
    const column = ['TEHBDedInnTier1Individual', 'MEHBDedInnTier1Individual'].find((name) => row.has(name));
    row.unreadable(column ?? 'PlanId');
    return undefined;
  }
  if (medical.individual === undefined && columns.isStated(deductibleColumn)) return undefined;
  const ifDifferent = (threshold: Threshold | undefined) =>
    threshold?.perPerson === threshold?.individual ? undefined : threshold?.perPerson;
  return present({
    ...toAmounts(medical, drugs, maximum),
    familyDeductiblePerPerson: ifDifferent(medical),
    familyDrugDeductiblePerPerson: ifDifferent(drugs),
    familyOutOfPocketLimitPerPerson: ifDifferent(maximum),
  });
}

/** @param tier a part of the column names, such as `OutOfNet` */
export function readTierAmounts(row: Row, tier: string): Amounts {
  const { medical, drugs, maximum } = new AmountColumns(row, [tier]).readAll();
  return toAmounts(medical, drugs, maximum);
}

function toAmounts(medical: Threshold, drugs: Threshold | undefined, maximum: Threshold): Amounts {
  return present({
    deductible: medical.individual,
    familyDeductible: medical.family,
    drugDeductible: drugs?.individual,
    familyDrugDeductible: drugs?.family,
    outOfPocketLimit: maximum.individual,
    familyOutOfPocketLimit: maximum.family,
  });
}

/** Returns the sum; undefined if the list is empty or any amount is undefined. */
export function addAll(amounts: readonly (number | undefined)[]): number | undefined {
  if (amounts.length === 0 || amounts.includes(undefined)) return undefined;
  return amounts.reduce<number>((sum, amount = 0) => sum + amount, 0);
}

/** Reads each amount from the first network tier that states it. */
class AmountColumns {
  readonly #row: Row;
  readonly #tiers: readonly string[];

  constructor(row: Row, tiers: readonly string[]) {
    this.#row = row;
    this.#tiers = tiers;
  }

  readAll() {
    const [medical, drugs] = this.#choose(toDeductible, 'MedicalDrugDeductiblesIntegrated');
    return {
      deductibleColumn: this.#find(toDeductible, medical, forIndividual),
      medical: this.#read(toDeductible, [medical]),
      drugs: drugs && this.#read(toDeductible, [drugs]),
      maximum: this.#read(toMaximum, this.#choose(toMaximum, 'MedicalDrugMaximumOutofPocketIntegrated')),
    };
  }

  isStated(column: string): boolean {
    return !saysNothing(toGroupPart(this.#row.text(column)));
  }

  /** Returns undefined if all columns are blank. */
  #find(toColumn: ToColumn, insurance: string, whom: readonly string[]): string | undefined {
    const columns = this.#tiers.flatMap((tier) =>
      whom.map((each) => locate(this.#row, toColumn(insurance, tier, each))),
    );
    return (
      columns.find((column) => this.isStated(column)) ?? columns.find((column) => !this.#row.isBlank(column))
    );
  }

  #choose(toColumn: ToColumn, integratedColumn: string) {
    const order = this.#row.read(integratedColumn, readYesNo) ? [together, separate] : [separate, together];
    const whom = [...forIndividual, ...forFamily];
    return order.find(([first]) => this.#find(toColumn, first, whom) !== undefined) ?? together;
  }

  /**
   * Sums the amounts of `insurances`, because with separate medical and drug maximums, a member can pay both. The sum
   * is undefined if either one is unlimited.
   */
  #read(toColumn: ToColumn, insurances: readonly string[]): Threshold {
    const find = (whom: readonly string[]) =>
      insurances.flatMap((each) => this.#find(toColumn, each, whom) ?? []);
    const familyColumns = find(forFamily);
    return {
      individual: addAll(find(forIndividual).map((column) => this.#readPart(column, toGroupPart))),
      family: addAll(familyColumns.map((column) => this.#readPart(column, toGroupPart))),
      perPerson: addAll(familyColumns.map((column) => this.#readPerPerson(column))),
    };
  }

  #readPerPerson(familyColumn: string): number | undefined {
    const column = familyColumn.replace('PerGroup', 'PerPerson');
    const text = this.#row.text(column);
    if (text === '' || (column === familyColumn && !text.includes('|'))) return undefined;
    // Without a per-person amount, the family amount applies to each member (an aggregate limit).
    if (saysNothing(toPersonPart(text))) return this.#readPart(familyColumn, toGroupPart);
    return this.#readPart(column, toPersonPart);
  }

  #readPart(column: string, toPart: (text: string) => string): number | undefined {
    if (saysNothing(toPart(this.#row.text(column)))) return undefined;
    return this.#row.read(column, (text, notation) => readAmount(toPart(text), notation));
  }
}
