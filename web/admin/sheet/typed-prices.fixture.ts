/** Random prices, as they are stored and as people type them. */
import fc from 'fast-check';

const optional = <Value>(...values: Value[]) => fc.constantFrom(undefined, ...values);
const withoutGaps = (price: object) => JSON.parse(JSON.stringify(price));

const copays = fc.integer({ min: 100, max: 300_000 }).map((cents) => cents / 100);
const percents = fc.integer({ min: 1, max: 99 });
const amounts = fc.oneof(
  fc.record({ copay: copays, per: optional('day', 'visit') }),
  fc.record({ percent: percents }),
  fc.record({ copay: copays, percent: percents }),
);

const toPrice = ({ percent, ...others }) => withoutGaps({ ...others, coinsurance: percent && percent / 100 });

export const storedPrices = fc
  .tuple(amounts, optional('no', 'first', 'also'))
  .map(([amount, deductibleApplies]) => toPrice({ ...amount, deductibleApplies }));

const endings = [
  ['', undefined],
  ['', undefined],
  [' no deductible', 'no'],
  [' after deductible', 'first'],
  [' after ded', 'first'],
  [', then deductible', 'also'],
] as const;

/** `over` returns the price that the text must give in a cell with a stored one. */
export const typedPrices = fc.tuple(amounts, fc.constantFrom(...endings)).map(([amount, [ending, term]]) => {
  const { copay, per, percent } = amount;
  const parts = [copay && `$${copay.toFixed(2)}${per ? ` per ${per}` : ''}`, percent && `${percent}%`];
  return {
    text: parts.filter(Boolean).join(' and ') + ending,
    over: (stored) =>
      toPrice({
        ...amount,
        per: copay && (per ?? stored.per),
        deductibleApplies: term ?? stored.deductibleApplies,
      }),
  };
});
