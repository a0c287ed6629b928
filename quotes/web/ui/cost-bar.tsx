/** The bar that shows what a year costs. All bars on a screen start at $0 and share a scale. */

import { toDollars } from '../../../src/plan/care/cost-sharing.ts';
import type { QuoteItem } from '../../../src/plan/types.ts';
import { t } from '../../../web/language.ts';
import { Amounts } from '../../../web/ui/band.tsx';
import { toYearCosts, type YearCosts } from '../../rules/expected/year-costs.ts';
import { describeTotal } from './period.ts';

/** Returns the end of the scale for these plans' bars. Its midpoint is a round number, too. */
export function toScale(items: readonly QuoteItem[]): number {
  const most = Math.max(1_000, ...items.map((item) => toYearCosts(item)?.worstCase ?? 0));
  const step = most > 40_000 ? 10_000 : most > 4_000 ? 2_000 : 1_000;
  return step * Math.ceil(most / step);
}

/** Below this share of the scale, there is more room next to a bar than above it. */
const shortBar = 0.4;

function toStyle({ premiums, expected, badYear, worstCase }: YearCosts, scale: number) {
  const shares = Object.entries({ premiums, expected, bad: badYear, worst: worstCase });
  return Object.fromEntries(shares.map(([name, amount]) => [`--${name}`, `${Math.min(amount / scale, 1)}`]));
}

const marks = (
  <span class="marks">
    <i class="worst" />
    <i class="bad" />
    <i class="expected" />
    <i class="premiums" />
    <i class="pin" />
  </span>
);

/** Its labels are its text alternative. A slim bar shows only two of them. */
export function CostBar(props: {
  readonly of: YearCosts;
  readonly scale: number;
  readonly isSlim?: boolean | undefined;
}) {
  const { of: costs, scale, isSlim } = props;
  const [premiums, expected, badYear, worstCase] = [
    { amount: toDollars(costs.premiums) },
    { amount: toDollars(costs.expected) },
    { amount: toDollars(costs.badYear) },
    { amount: toDollars(costs.worstCase) },
  ];
  const isShort = !isSlim && costs.worstCase < shortBar * scale;
  const isMerged = isShort && costs.badYear === costs.worstCase;
  const worst = (
    <span>
      <Amounts of={t(isMerged ? 'Bad year or worst case {amount}' : 'Worst case {amount}', worstCase)} />
    </span>
  );
  return (
    <div class={isSlim ? 'cost slim' : 'cost'} style={toStyle(costs, scale)}>
      <p>
        <span>
          <Amounts
            of={t('Expected {amount} {period}', {
              ...expected,
              period: describeTotal(costs.months),
            })}
          />
        </span>{' '}
        {!isShort && worst}
      </p>
      <div>
        {marks}
        {isShort && worst}
      </div>
      <p class={isSlim ? 'hide' : undefined}>
        <span>{t('Premiums {amount}', premiums)}</span>{' '}
        {!isMerged && <span>{t('Bad year {amount}', badYear)}</span>}
      </p>
    </div>
  );
}

export function Axis({ scale }: { readonly scale: number }) {
  return (
    <div class="scale" aria-hidden="true">
      <p class="axis">
        {[0, scale / 2, scale].map((amount) => (
          <span key={amount}>{toDollars(amount)}</span>
        ))}
      </p>
    </div>
  );
}

/** The axis and the key below some plans, unless none of them has a bar. */
export function Legend({ of: items, scale }: { readonly of: readonly QuoteItem[]; readonly scale: number }) {
  if (!items.some(toYearCosts)) return null;
  return (
    <>
      <Axis scale={scale} />
      <BarKey />
    </>
  );
}

const keys = [
  ['premiums', 'Premiums: if you get no care'],
  ['expected', 'Expected: premiums plus average care'],
  ['bad', 'Bad year: about 1 year in 10'],
  ['worst', 'Worst case: the most you’d pay, if care is covered'],
] as const;

export function BarKey() {
  return (
    <ul class="key">
      {keys.map(([name, text]) => {
        const [term, meaning] = t(text).split(/(?<=:)/);
        return (
          <li key={name} class={name}>
            <span class="marks">
              <i class={name} />
              {name === 'expected' && <i class="pin" />}
            </span>
            <span>
              <b>{term}</b>
              {meaning}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
