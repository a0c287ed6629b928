/**
 * A benefit's `text` is its price as the source worded it. The text is stale if it reads as another price than the
 * fields beside it, as "$20 copay" does beside a copay of 45. No write stores such a text.
 */
import type { Benefit, Plan } from '../types.ts';
import { hasAmount, notCovered, type Price, readPrice } from './cost-sharing.ts';

/** A longer text is prose. */
const maxTextLength = 200;

/** A text does not say how its source separated thousands. */
const thousandsSigns = [',', '.', 'nothing'] as const;

/** Lists the pairs of a copay's cell and a coinsurance's cell from which `readPrice` would have made this text. */
function listCells(text: string): (readonly [copay: string, coinsurance: string])[] {
  const at = text.lastIndexOf('; ');
  return [[text, ''], at < 0 ? ['', text] : [text.slice(0, at), text.slice(at + 2)]];
}

/** Lists the prices that a text can mean. They have `deductibleApplies` only if the text mentions the deductible. */
function readText(text: string): Price[] {
  const signs = /\d[.,]\d{3}/.test(text) ? thousandsSigns : thousandsSigns.slice(0, 1);
  const prices = listCells(text).flatMap((cells) =>
    signs.flatMap(
      (thousands) =>
        readPrice(
          ...cells,
          () => {},
          () => ({ thousands }),
        ) ?? [],
    ),
  );
  return prices.flatMap(({ deductibleApplies, ...price }): Price | [] => {
    if (price.text === notCovered) return { coinsurance: 1 };
    if (!hasAmount(price)) return [];
    return deductibleApplies && /deductible/i.test(text) ? { ...price, deductibleApplies } : price;
  });
}

/** A plan may have hundreds of texts, but a whole market has few different ones. So each is read only once. */
const readings = new Map<string, readonly Price[]>();
const maxReadings = 5_000;

function listReadings(text: string): readonly Price[] {
  if (text.length > maxTextLength) return [];
  const known = readings.get(text);
  if (known !== undefined) return known;
  if (readings.size >= maxReadings) readings.clear();
  const prices = readText(text);
  readings.set(text, prices);
  return prices;
}

/** A text may be rounded to cents, and to hundredths of a percent. */
const hasSameAmounts = (a: Price, b: Price): boolean =>
  Math.abs((a.copay ?? 0) - (b.copay ?? 0)) < 0.01 &&
  Math.abs((a.coinsurance ?? 0) - (b.coinsurance ?? 0)) < 0.0001;

/** A term that only one side states is no contradiction. */
const hasSameTerms = (a: Price, b: Price): boolean =>
  (['per', 'deductibleApplies'] as const).every((term) => !a[term] || !b[term] || a[term] === b[term]);

/** Whether a text is stale. One that cannot be read is not, and neither is one that is the only statement of a price. */
export function hasStaleText(price: Price): boolean {
  if (price.text === undefined) return false;
  // For a service that is not covered, the member pays everything.
  const fields: Price = price.covered === false ? { coinsurance: 1 } : price;
  if (!hasAmount(fields)) return false;
  const meanings = listReadings(price.text);
  return (
    meanings.length > 0 &&
    !meanings.some((each) => hasSameAmounts(each, fields) && hasSameTerms(each, fields))
  );
}

const hasAnyStaleText = (benefit: Benefit): boolean =>
  hasStaleText(benefit) || benefit.otherTiers?.some(hasStaleText) === true;

/** Returns the plan without the stale texts of its benefits and their network tiers; the same object if it has none. */
export function withoutStaleTexts(plan: Plan): Plan {
  if (!plan.benefits?.some(hasAnyStaleText)) return plan;
  const benefits = structuredClone(plan.benefits);
  for (const price of benefits.flatMap((benefit) => [benefit, ...(benefit.otherTiers ?? [])]))
    if (hasStaleText(price)) Reflect.deleteProperty(price, 'text');
  return { ...plan, benefits };
}
