/** A benefit's price in a cell of the sheet. It has the grammar of an import, and shows every term that is stored. */
import {
  readBareNumber,
  readCatalogPrice,
  toUsualWords,
  writeCatalogPrice,
} from '../../../files/plans/catalog/prices.ts';
import { american } from '../../../files/sheets/notation.ts';
import { hasAmount, type Price, toMoney, toPrice } from '../../../src/plan/care/cost-sharing.ts';
import { present } from '../../../src/plan/rates/make.ts';
import { hasCommaBeforeCents } from '../../../src/plan/written-values.ts';
import { withDoubts } from './doubts.ts';
import type { Reading } from './field.ts';

/** Picks a benefit's price. Its filed text counts only if there is neither a copay nor coinsurance. */
export function toCellPrice(benefit: Price): Price {
  const { covered = true, copay, coinsurance, per, deductibleApplies, text } = benefit;
  if (!covered) return { covered };
  return present(
    hasAmount(benefit) ? { covered, copay, coinsurance, per, deductibleApplies } : { covered, text },
  );
}

export const showPrice = (price: Price): string =>
  hasAmount(price)
    ? writeCatalogPrice(price, toMoney).replaceAll(/ copay| coinsurance/g, '')
    : toPrice(price);

/** Whether a price has an amount, but does not say whether the deductible applies. */
export const lacksDeductibleTerm = (price: Price): boolean =>
  hasAmount(price) && price.deductibleApplies === undefined;

/** @param shown the price that the text replaces */
function readCellPrice(text: string, shown: Price = {}): Reading<Price> {
  const bare = readBareNumber(toUsualWords(text), american)?.number;
  if (bare !== undefined && shown.coinsurance !== undefined)
    return { error: `Enter ${bare}% for coinsurance, or ${toMoney(bare)} for a copay.` };
  const price = mayBeTypo(text) ? undefined : readCatalogPrice(text, american);
  if (price === undefined)
    return { error: 'Enter $25, 30% after deductible, $5 and 50%, No charge, or Not covered.' };
  return { value: hasAmount(price) ? { ...findKeptTerms(price, text, shown), ...price } : price };
}

export const parseCellPrice = withDoubts('copay', readCellPrice);

/** Only a whole file can show that `$70,50` has a decimal comma, and only a share has more than two decimals. */
const mayBeTypo = (text: string): boolean =>
  hasCommaBeforeCents(text) || /\.\d{3}(?!\d*\s*(?:%|co-?ins))/i.test(text);

/** A new amount keeps the former terms. Words such as "No charge" keep only "no deductible," which they agree with. */
function findKeptTerms({ copay }: Price, text: string, { deductibleApplies, per }: Price): Price {
  const isAmount = /\d/.test(text) && !toUsualWords(text).startsWith('no charge');
  return present({
    deductibleApplies: isAmount || deductibleApplies === 'no' ? deductibleApplies : undefined,
    // Coinsurance is a share of the whole cost, so a copay's "per day" would not fit it.
    per: copay ? per : undefined,
  });
}
