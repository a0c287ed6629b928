/** Explains a tax credit, or why there is none. */

import { count } from '../../../src/lib/count.ts';
import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { toShownId, type Variant, variantLabels } from '../../../src/plan/id.ts';
import { fromCents } from '../../../src/plan/money.ts';
import type { Subsidy } from '../../../src/plan/types.ts';
import type { Step } from '../rating/note-codes.ts';
import { type Credit, isCoverageGap } from '../subsidy/assistance.ts';
import type { NoBenchmark } from '../subsidy/benchmark.ts';
import { findIncomeLimit, toPovertyPercent } from '../subsidy/contribution.ts';

export const dollars = (cents: number): string => toMoney(fromCents(cents));

export function toSubsidy(
  credit: Credit,
  silverVariant: Variant,
  givenBenchmark: number | undefined,
): Subsidy {
  const { status, amount, basis, contribution, benchmark, noBenchmark } = credit;
  const incomeLimit = basis && findIncomeLimit(basis.law, basis);
  return {
    status,
    reason: noBenchmark?.reason,
    detail: describe(credit),
    credit: amount && fromCents(amount),
    benchmark: credit.given === 'benchmark' ? givenBenchmark : benchmark && fromCents(benchmark.premium),
    benchmarkPlan: benchmark?.plan.objectId,
    silverPlanCount: benchmark?.planCount,
    issuerCount: benchmark?.issuerCount,
    povertyLine: basis && fromCents(basis.povertyLine),
    povertyPercent: basis && toPovertyPercent(basis),
    incomeFloor: basis && fromCents(basis.povertyLine),
    isCoverageGap: isCoverageGap(credit) || undefined,
    incomeLimit: incomeLimit && fromCents(incomeLimit),
    applicablePercentage: contribution && contribution.applicablePercentage / 100,
    yearlyContribution: contribution && fromCents(contribution.yearly),
    monthlyContribution: contribution && fromCents(contribution.monthly),
    silverVariant,
    silverVariantLabel: variantLabels[silverVariant],
    steps: listSteps(credit),
  };
}

const statusDetails = {
  'income-too-low':
    'There is no premium tax credit below 100% of the poverty line. Ask your state about Medicaid, which has other ways to qualify.',
  'income-too-high': 'There is no premium tax credit above 400% of the poverty line in this year.',
  'other-program':
    'Everyone probably qualifies for Medicaid, CHIP, Medicare or a state program, so plans are shown at full price.',
  'not-eligible': 'Nobody in this quote can get a premium tax credit, so plans are shown at full price.',
  'unknown-year':
    'The tax credit figures for this year are not known here, so plans are shown at full price.',
  'unknown-state':
    'The premium tax credit is calculated only for the 50 states and DC, so plans are shown at full price.',
} as const;

export const noBenchmarkDetails: Readonly<Record<NoBenchmark['reason'], string>> = {
  'undeclared-market': "we may not have all of this state's silver plans",
  'missing-plan': 'a plan that belongs to this market is missing or has no rates',
  'no-silver-plan': 'no silver plan is sold to these people here',
  'no-dental-plan': "it includes children's dental care, and we have no dental plan for children here",
  'needs-zip-code': 'it differs within this county. Add your ZIP code',
  'unknown-rate': 'a plan has no known rate for these people on this date',
  'unknown-ehb-share':
    'a plan does not state the share of its premium that pays for essential health benefits',
  'unknown-child-dental': "a silver plan lists no benefits, so its children's dental coverage is unknown",
};

function describe({ status, amount = 0, given, noBenchmark }: Credit): string {
  if (status !== 'estimated' && status !== 'no-benchmark') return statusDetails[status];
  if (noBenchmark !== undefined) {
    const plan = noBenchmark.objectId === undefined ? '' : ` (plan ${toShownId(noBenchmark.objectId)})`;
    return `You may qualify for a tax credit, but plans are shown at full price. The benchmark premium is unknown because ${noBenchmarkDetails[noBenchmark.reason]}${plan}.`;
  }
  if (given === 'credit')
    return `Premiums reflect the tax credit of ${dollars(amount)} a month that you entered.`;
  if (amount === 0)
    return 'Your tax credit is $0, because the benchmark plan costs no more than you are expected to pay.';
  return `You may get a tax credit of ${dollars(amount)} a month toward a plan.`;
}

function listSteps({
  amount,
  householdAmount,
  given,
  basis,
  contribution,
  benchmark,
}: Credit): Subsidy['steps'] {
  if (basis === undefined) return [];
  const steps: (Step & { readonly source: string })[] = [
    {
      code: 'poverty-line',
      text: `The poverty line for a household of ${basis.householdSize} is ${dollars(basis.povertyLine)}.`,
      values: { householdSize: basis.householdSize, povertyLine: fromCents(basis.povertyLine) },
      source: basis.law.poverty.source,
    },
    {
      code: 'poverty-percent',
      text: `Your income is ${toPovertyPercent(basis)}% of that.`,
      values: { percent: toPovertyPercent(basis) },
      source: '26 CFR 1.36B-3(g)',
    },
  ];
  if (contribution === undefined) return steps;
  steps.push(
    {
      code: 'applicable-percentage',
      text: `You are expected to pay ${contribution.applicablePercentage / 100}% of your income toward the benchmark plan.`,
      values: { percent: contribution.applicablePercentage / 100 },
      source: basis.law.bandsSource,
    },
    {
      code: 'contribution',
      text: `That is ${dollars(contribution.yearly)} a year, or ${dollars(contribution.monthly)} a month.`,
      values: { yearly: fromCents(contribution.yearly), monthly: fromCents(contribution.monthly) },
      source: '26 CFR 1.36B-3(d)',
    },
  );
  if (benchmark !== undefined) {
    const { plan, premium, childDental, planCount, issuerCount } = benchmark;
    const dental =
      childDental === 0 ? '' : `, including ${dollars(childDental)} for a children's dental plan`;
    steps.push({
      code: 'benchmark',
      text: `The benchmark is ${plan.planName ?? toShownId(plan.objectId)}, chosen from ${count(planCount, 'silver plan')} of ${count(issuerCount, 'insurer')}. Its essential health benefits cost ${dollars(premium)} a month${dental}.`,
      values: {
        planName: plan.planName ?? toShownId(plan.objectId),
        planCount,
        issuerCount,
        premium: fromCents(premium),
        childDental: fromCents(childDental),
      },
      source: '26 CFR 1.36B-3(f) and (j)',
    });
  }
  if (amount !== undefined) {
    const from = given === 'benchmark' ? 'the benchmark that you entered' : 'the benchmark';
    steps.push({
      code: 'credit',
      text: `Your credit is ${from} minus your share, rounded up to a whole dollar and at least $0: ${dollars(householdAmount ?? amount)} a month. Your tax return can differ by a few dollars a month.`,
      values: { credit: fromCents(householdAmount ?? amount) },
      source: '26 CFR 1.36B-3(d); rounding inferred from HealthCare.gov',
    });
    if (householdAmount !== undefined)
      steps.push({
        code: 'shared-credit',
        text: `Your household has more than one plan. The part for the people in this quote is about ${dollars(amount)} a month.`,
        values: { credit: fromCents(amount) },
        source: '26 CFR 1.36B-3(d)',
      });
  }
  return steps;
}
