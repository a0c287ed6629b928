/** Offers columns of a sheet as the source of a required value, which would otherwise need one default for all rows. */
import { readAmount } from '../../../sheets/cells.ts';
import { findTypeInName } from '../cell-parts.ts';
import { isEmpty, splitPair, takeHalf } from '../cells.ts';
import type { CorrectedSheet } from '../corrected-sheet.ts';
import { typeFromName, writeMeaning } from '../meanings.ts';
import type { Answer } from '../review-types.ts';
import type { SheetColumn } from '../sheet.ts';
import { listCustomColumns, listTargets } from './answers.ts';
import { withWords } from './candidate.ts';
import { quote } from './phrasing.ts';
import { isReadable, listTexts, measure } from './values.ts';
import { hasAny, type Words } from './words.ts';

const maxOfferedColumns = 5;

/** Returns the answers that fill a required value from the sheet; none if a column already fills it in some row. */
export function offerColumns(corrected: CorrectedSheet, name: string): Answer[] {
  if (!corrected.sheet.rows.every((row) => isEmpty(corrected.cell(row, name)))) return [];
  if (name === 'deductible') return offerDeductibles(corrected);
  return name === 'planType' ? offerTypeInName(corrected) : [];
}

/** Whether a header names only the deductible of a family, of drugs, or out of network. */
const namesOtherDeductible = (words: Words): boolean =>
  (words.includes('family') && !hasAny(words, 'individual person')) ||
  (words.includes('drug') && !hasAny(words, 'medical combined')) ||
  (words.includes('out') && !words.includes('in'));

function offerDeductibles(corrected: CorrectedSheet): Answer[] {
  const hasAmounts = (column: SheetColumn) =>
    measure(column, (_, cell) =>
      isReadable(takeHalf(cell, 0, 'deductible'), readAmount, corrected.sheet.notation),
    ) > 0;
  return listCustomColumns(corrected)
    .map(withWords)
    .filter(
      (column) =>
        column.words.includes('deductible') && !namesOtherDeductible(column.words) && hasAmounts(column),
    )
    .slice(0, maxOfferedColumns)
    .flatMap((column) => {
      const { header } = column;
      const offer = (words: string, meaning: string) => ({
        label: `Read ${quote(header)} as ${words}`,
        corrections: [{ header, meaning }],
      });
      if (!listTexts(column).some((text) => splitPair(text).length === 2))
        return offer('the deductible', 'deductible');
      const pairWith = (other: string) => `deductible / ${corrected.columns.has(other) ? 'ignore' : other}`;
      return [
        offer('the individual and family deductibles', pairWith('familyDeductible')),
        offer('the deductibles in and out of network', pairWith('out-of-network deductible')),
      ];
    });
}

/** Finds the name column, or else the key column, in which some cell contains a plan type, as `Elm Gold HMO` does. */
export function findTypedNames(corrected: CorrectedSheet): SheetColumn | undefined {
  return [...corrected.listSources('planName'), ...corrected.listSources('plan')].find(
    ({ column, target }) => target.half === undefined && listTexts(column).some(findTypeInName),
  )?.column;
}

function offerTypeInName(corrected: CorrectedSheet): Answer[] {
  const header = findTypedNames(corrected)?.header;
  if (header === undefined) return [];
  const meaning = writeMeaning([...listTargets(corrected, header), typeFromName]);
  return [{ label: "Take the type from each plan's name", corrections: [{ header, meaning }] }];
}
