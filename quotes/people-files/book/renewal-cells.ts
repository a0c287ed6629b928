/** Some insurers put next year's policy in columns of the current one's row. */
import type { CensusRow } from '../census/census-row.ts';
import { findHiosId } from '../census/values.ts';
import { toReader } from '../census/vocabulary/phrases.ts';
import type { NewPolicy } from './client.ts';
import { listCells } from './policy-cells.ts';
import { readMonthly } from './stated.ts';

const readType = toReader([
  [false, 'active*'],
  [true, 'passive*, auto*'],
]);

/** Returns undefined unless the row says how its policy was renewed. */
export const readIsAutomatic = (row: CensusRow): boolean | undefined =>
  readType(listCells(row, 'renewalType')[0]?.text ?? '');

/** Only an active renewal is the client's own choice. Any other may be no more than what the insurer intends. */
export function readRenewal(row: CensusRow): { readonly newPolicy?: NewPolicy; readonly remarks: string[] } {
  const [[plan], [premium]] = [listCells(row, 'renewalPlan'), listCells(row, 'renewalPremium')];
  if (plan === undefined || !row.cells.has('renewalType')) return { remarks: [] };
  if (readIsAutomatic(row) !== false) {
    const cells = [plan, premium].flatMap((cell) => cell?.quoted ?? []);
    return { remarks: [`${cells.join(', and ')}. Check whether they have enrolled, and at what price.`] };
  }
  const netPremium = premium && readMonthly(row, premium.text, premium.header);
  return {
    newPolicy: {
      isCanceled: false,
      isAutomatic: false,
      planId: findHiosId(plan.text) ?? plan.text,
      netPremium,
    },
    remarks: [],
  };
}
