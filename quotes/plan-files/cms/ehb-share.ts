/** Reads the share of a premium that pays for essential health benefits (EHB). */
import { readShare } from '../../../files/sheets/cells.ts';
import type { Row } from '../../../files/sheets/row.ts';

interface EhbShare {
  readonly share: number | undefined;
  readonly isEstimate?: true;
}

/**
 * Reads the share of a medical plan. For state-based exchanges, which name the column differently, CMS truncates the
 * decimals: `99%` is anything from 99.00% to 99.99%. So 99.5% is used, which is off by at most half a point.
 */
export function readMedicalShare(row: Row): EhbShare {
  const share = row.read('EHBPercentTotalPremium', readShare);
  const percent = Math.round(100 * (share ?? 0));
  const isCut = row.has('EHB Percent Premium') && share === percent / 100 && percent > 0 && percent < 100;
  return isCut ? { share: (percent + 0.5) / 100, isEstimate: true } : { share };
}

/**
 * Reads the share of a dental plan. Before 2018, the column had dollars per month, which cannot be converted to a
 * share.
 */
export function readDentalShare(row: Row, planYear = 0): EhbShare {
  const column = 'EHBPediatricDentalApportionmentQuantity';
  const text = row.text(column);
  const isDollars = text.startsWith('$') || (planYear < 2018 && !text.endsWith('%'));
  return { share: isDollars ? undefined : row.read(column, readShare) };
}
