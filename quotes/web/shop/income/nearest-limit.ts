/** Builds the headline from the income limit nearest to the household's income, among those that affect one plan. */

import { toDollars, toMoney } from '../../../../src/plan/care/cost-sharing.ts';
import type { IncomeRange, PlanByIncome, Quote } from '../../../../src/plan/types.ts';
import { t } from '../../../../web/language.ts';
import type { Headline } from '../../../../web/ui/band.tsx';
import { programNames } from '../../../rules/subsidy/program-names.ts';
import { say } from '../../messages/language.ts';
import { concludeIncome, warnOfRepayment } from './conclusion.ts';
import { isReduced, isSilver, nameRange } from './range-words.ts';

/** Where one range ends and the next one starts. */
interface Limit {
  /** What starts or ends there. If several things do, the one that costs most. */
  readonly kind: 'floor' | 'credit' | 'program' | 'variant';
  readonly below: IncomeRange;
  readonly above: IncomeRange;
}

function findKind(below: IncomeRange, above: IncomeRange, plan: PlanByIncome): Limit['kind'] | undefined {
  if (below.status === 'income-too-low' && above.status !== below.status) return 'floor';
  if (below.hasCredit !== false && above.hasCredit === false) return 'credit';
  if (below.programs.join() !== above.programs.join()) return 'program';
  const changesPlan = isSilver(plan) || !isReduced(below);
  return changesPlan && below.silverVariant !== above.silverVariant ? 'variant' : undefined;
}

const listLimits = (plan: PlanByIncome): Limit[] =>
  plan.ranges.flatMap((below, at) => {
    const above = plan.ranges[at + 1];
    const kind = above && findKind(below, above, plan);
    return above && kind ? { kind, below, above } : [];
  });

export function concludeChange(quote: Quote, plan: PlanByIncome, income: number | undefined): Headline {
  const limits = listLimits(plan);
  const current = plan.ranges.find(({ isCurrent }) => isCurrent);
  const unchanged = {
    title: t('No income limit changes this plan’s price.'),
    text: quote.subsidy && say.subsidy(quote.subsidy),
  };
  if (limits.length === 0) return unchanged;
  if (income === undefined || current === undefined)
    return { title: t('What if my income changes?'), text: t('Slide to try an income.') };
  const news = concludeIncome(quote);
  const wanted = news && (news.replaces === 'under-income-floor' ? 'floor' : 'credit');
  const toDistance = ({ above }: Limit) => Math.abs(above.from - income);
  const [limit] = limits
    .filter(({ kind }) => wanted === undefined || kind === wanted)
    .toSorted((a, b) => toDistance(a) - toDistance(b));
  if (limit === undefined) return news ?? unchanged;
  const price = current.prices.find((each) => each.income === income)?.netPremium;
  const isBelow = current.from < limit.above.from;
  if (limit.kind !== 'floor')
    return isBelow ? concludeRise(limit, income, plan) : concludeFall(limit, income, price);
  if (!isBelow || news === undefined) return concludeAboveFloor(limit, income);
  const there = limit.above.prices[0]?.netPremium;
  if (price === undefined || there === undefined || there >= price) return news;
  const values = { floor: toMoney(limit.above.from), price: toDollars(price), there: toDollars(there) };
  return {
    title: news.title,
    text: t('At {floor} a year, this plan drops from {price} to {there} a month.', values),
  };
}

function concludeAboveFloor({ above }: Limit, income: number): Headline {
  return {
    title:
      income === above.from
        ? t('You’re right where help starts.')
        : t('You’re {distance} above where help starts.', { distance: toMoney(income - above.from) }),
    text: t('If you expect less than {floor} a year, you can’t enroll with a tax credit.', {
      floor: toMoney(above.from),
    }),
  };
}

/** Names what ends at a limit. */
function nameHelp({ kind, below, above }: Limit): string {
  if (kind === 'credit') return t('a tax credit');
  if (kind === 'variant') return isReduced(below) ? nameRange(below) : t('zero cost sharing');
  const program = below.programs.find((each, at) => each !== 'none' && each !== above.programs[at]);
  return t(programNames[program === undefined || program === 'none' ? 'medicaid-or-chip' : program]);
}

/** For an income under the limit. */
function concludeRise(limit: Limit, income: number, plan: PlanByIncome): Headline {
  const { kind, below, above } = limit;
  const last = above.from - 1;
  const distance = Math.max(0, last - income);
  if (kind === 'credit' && above.status === 'income-too-high' && plan.repayment !== undefined)
    return warnOfRepayment(distance, last, plan.repayment);
  const there = above.prices[0]?.netPremium;
  const values = {
    help: nameHelp(limit),
    distance: toMoney(distance),
    limit: toMoney(last),
    there: toDollars(there),
    low: toMoney(below.deductible),
    high: toMoney(above.deductible),
  };
  const title =
    distance === 0
      ? t('You’re right at the limit for {help}.', values)
      : t('You’re {distance} under the limit for {help}.', values);
  if (changesDeductible(limit))
    return {
      title,
      text: t('Above {limit} a year, this plan’s deductible goes from {low} to {high}.', values),
    };
  if (there === undefined) return { title, text: t('That limit is {limit} a year.', values) };
  return {
    title,
    text:
      kind === 'program' && below.status !== 'other-program'
        ? t(
            'Above {limit} a year, this plan would cover more of your household, for {there} a month.',
            values,
          )
        : t('Above {limit} a year, this plan would cost {there} a month.', values),
  };
}

/** For an income over the limit. */
function concludeFall(limit: Limit, income: number, price: number | undefined): Headline {
  const { kind, below, above } = limit;
  const there = below.prices.at(-1)?.netPremium;
  const values = {
    help: nameHelp(limit),
    distance: toMoney(income - (above.from - 1)),
    limit: toMoney(above.from - 1),
    price: toDollars(price),
    there: toDollars(there),
    low: toMoney(below.deductible),
    high: toMoney(above.deductible),
  };
  const title = t('You’re {distance} over the limit for {help}.', values);
  if (changesDeductible(limit))
    return {
      title,
      text: t('At {limit} a year, this plan’s deductible drops from {high} to {low}.', values),
    };
  if (kind === 'program')
    return {
      title,
      text: t('At {limit} a year or less, someone in your household probably qualifies.', values),
    };
  return {
    title,
    text:
      price === undefined || there === undefined || there >= price
        ? t('That limit is {limit} a year.', values)
        : t('At {floor} a year, this plan drops from {price} to {there} a month.', {
            ...values,
            floor: values.limit,
          }),
  };
}

const changesDeductible = ({ kind, below, above }: Limit): boolean =>
  kind === 'variant' && (below.deductible ?? Infinity) < (above.deductible ?? 0);
