/** What the API, the terminal and the page read from a quoted drug. */

import { fromCents, toCents } from '../../../src/plan/money.ts';
import type { Note, QuotedDrug, QuoteItem } from '../../../src/plan/types.ts';

export const nameDrug = ({ name, rxcui }: Pick<QuotedDrug, 'name' | 'rxcui'>): string =>
  name ?? `RxCUI ${rxcui}`;

const restrictions = [
  ['needsPriorAuthorization', 'prior authorization'],
  ['needsStepTherapy', 'step therapy'],
  ['hasQuantityLimit', 'quantity limit'],
] as const;

export const listRestrictions = (
  drug: QuotedDrug,
  isWanted = (_: (typeof restrictions)[number][0]) => true,
) => restrictions.filter(([flag]) => drug[flag] && isWanted(flag)).map(([, name]) => name);

/** Such a note says in words what the `drugs` of a plan or a renewal have as values. */
export const isDrugNote = ({ code }: Note): boolean => code.startsWith('drug-');

/** Specialty prices vary so much that a typical one can rank a plan that does not cover the drug, but must not be shown. */
export const isUncoveredSpecialty = ({ estimate, estimatedCost = 0 }: QuotedDrug): boolean =>
  estimate?.priceSource === 'typical-specialty' && estimate.service === undefined && estimatedCost > 0;

export const lacksSpecialtyDrug = ({ drugs = [] }: Pick<QuoteItem, 'drugs'>): boolean =>
  drugs.some(isUncoveredSpecialty);

/** Returns the worst case as people see it and as it is ranked: with the care that the plan does not cover. In dollars. */
export const toWholeWorstCase = ({
  worstCase,
  uncoveredCost = 0,
}: Pick<QuoteItem, 'worstCase' | 'uncoveredCost'>) =>
  worstCase === undefined ? undefined : fromCents(toCents(worstCase + uncoveredCost));
