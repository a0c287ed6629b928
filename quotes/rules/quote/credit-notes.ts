/** The notes of a quote about its tax credit: what it rests on, and what would change it. */

import { fromCents } from '../../../src/plan/money.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import { byPlanId } from '../../../src/plan/rating/rate-card.ts';
import type { PlanSource, QuoteRequest } from '../../../src/plan/types.ts';
import { findLowest } from '../find-lowest.ts';
import type { Assumption } from '../rating/note-codes.ts';
import { hasNoPlan, isSubsidized, lacksAdults } from '../subsidy/applicants.ts';
import { type Assistance, type Credit, findAssistance, judgeOfferFor } from '../subsidy/assistance.ts';
import { findIncomeLimit } from '../subsidy/contribution.ts';
import { findMaxHsaDeposit } from '../subsidy/hsa.ts';
import { findAffordableLimit } from '../subsidy/job-offer.ts';
import type { Law } from '../subsidy/law.ts';
import type { HouseholdCosts } from './household-costs.ts';
import { findOffers, type Offers } from './offers.ts';
import type { QuotedCounty } from './place-notes.ts';
import { dollars } from './quote-subsidy.ts';

/** A quote's inputs and results. */
export interface Quoted extends Offers {
  readonly request: QuoteRequest;
  readonly market: Market;
  readonly source: PlanSource | undefined;
  readonly place: Place;
  readonly county: QuotedCounty;
  readonly law: Law;
  readonly assistance: Assistance;
  readonly costs: HouseholdCosts;
}

type Parts<Each> = Each extends Assumption
  ? Each extends { values: unknown }
    ? readonly [code: Each['code'], text: string, values: Each['values']]
    : readonly [code: Each['code'], text: string, values?: Each['values'] | undefined]
  : never;
export type Notes = Generator<Parts<Assumption>>;

/** An income within this share of the limit gets a warning. */
const nearLimit = 0.1;

export function* noteCredit(quoted: Quoted): Notes {
  const { request, market, county, law } = quoted;
  const { credit } = quoted.assistance;
  if (!isSubsidized(request))
    return yield ['no-credit', 'No tax credit is applied to dental or small-group plans.'];
  if (credit === undefined)
    return yield ['no-income', 'These are full prices. Add your income to see whether you get a tax credit.'];
  yield [
    'credit-eligibility',
    'A tax credit requires an eligible immigration status, a joint tax return if you are married, and no affordable offer of coverage from an employer.',
  ];
  if (lacksAdults(request)) {
    yield [
      'no-adults',
      'Only children are listed, so this counts no adult on the tax return. Parents count even if they need no coverage. Add them to the household, whose size decides the tax credit, Medicaid and CHIP.',
    ];
  }
  yield* noteJobOffer(quoted, credit);
  yield* noteMonthlyIncome(credit);
  yield* noteIncomeFloor(quoted, credit);
  yield* noteIncomeLimit(quoted, credit);
  yield* noteHsaDeposit(quoted, credit);
  yield* notePregnancy(quoted);
  if (quoted.isCreditCapped) {
    yield [
      'credit-capped',
      'In some plans, the credit is capped at the premium of the people who can get it. That cap applies if someone lacks an eligible immigration status. If there is another reason, the credit in those plans may be higher.',
    ];
  }
  if (credit.given === 'credit' && credit.basis === undefined) {
    const cause = request.income === undefined ? 'without your income' : 'for this year or state';
    yield [
      'no-cost-sharing-reductions',
      `Cost-sharing reductions cannot be calculated ${cause}. Your deductible and copays may be lower than shown.`,
    ];
  }
  if (credit.benchmark?.plan.isEhbShareEstimated) {
    yield [
      'estimated-ehb-share',
      'Your state’s data gives only roughly how much of each premium counts toward the tax credit. Your credit may be a few dollars a month higher or lower for each person.',
    ];
  }
  if (request.exchange === 'off' || request.exchange === 'any')
    yield ['off-exchange', 'Off-exchange plans get no tax credit or cost-sharing reductions.'];
  if (law[market.planYear]?.states.withOwnSubsidies.includes(county.state))
    yield ['state-subsidy', 'Your state has subsidies of its own, which are not included.'];
}

/** Returns what the household would get with another request. */
const findOtherCredit = ({ market, place, county, law }: Quoted, request: QuoteRequest) =>
  findAssistance(request, market, place, county.state, law).credit;

/** Returns what a note says about the credit at another income. Other people may then be in the benchmark. */
function describeCreditAt(quoted: Quoted, income: number) {
  const { request } = quoted;
  const amount =
    request.credit === undefined
      ? findOtherCredit(quoted, { ...request, income: fromCents(income) })?.amount
      : undefined;
  const stake =
    amount === undefined ? 'you may get a tax credit' : `your credit would be ${dollars(amount)} a month`;
  return {
    text: `At ${dollars(income)}, ${stake}.`,
    values: amount === undefined ? undefined : { credit: fromCents(amount) },
  };
}

function* noteIncomeFloor(quoted: Quoted, { basis, status }: Credit): Notes {
  if (basis === undefined || status !== 'income-too-low') return;
  const distance = basis.povertyLine - basis.income;
  const atFloor = describeCreditAt(quoted, basis.povertyLine);
  yield [
    'under-income-floor',
    `Your income is ${dollars(distance)} below where the tax credit starts. ${atFloor.text} What counts is all the income that your household expects for the year.`,
    { distance: fromCents(distance), floor: fromCents(basis.povertyLine), ...atFloor.values },
  ];
}

function* notePregnancy(quoted: Quoted): Notes {
  if (!quoted.assistance.hasPregnancyChoice) return;
  const { currentPlan, ...joining } = quoted.request;
  const { status, amount, given } = findOtherCredit(quoted, joining) ?? {};
  const left = status === 'estimated' && given === undefined ? amount : undefined;
  const others = left === undefined ? '' : `, and the others' credit would be ${dollars(left)} a month`;
  yield [
    'pregnancy-choice',
    `Someone who is pregnant probably qualifies for Medicaid or CHIP, which cost little or nothing. Because she already has a plan, she can keep it with her tax credit, as shown here. If she joins Medicaid or CHIP instead, her credit ends${others}.`,
    left === undefined ? undefined : { credit: fromCents(left) },
  ];
}

function* noteIncomeLimit(quoted: Quoted, { basis, status, amount }: Credit): Notes {
  const limit = basis && findIncomeLimit(basis.law, basis);
  if (basis === undefined || limit === undefined || status === 'not-eligible' || status === 'other-program')
    return;
  const distance = Math.abs(basis.income - limit);
  if (distance > nearLimit * limit) return;
  const values = { distance: fromCents(distance), limit: fromCents(limit) };
  if (basis.income <= limit) {
    const where = distance === 0 ? 'exactly at' : `${dollars(distance)} under`;
    const stake = amount ? `your whole credit of ${dollars(amount)} a month` : 'any tax credit';
    yield [
      'near-income-limit',
      `Your income is ${where} the limit. Above ${dollars(limit)}, you would lose ${stake}. A credit that turns out to be too high must be repaid in full with your taxes.`,
      { ...values, ...(amount && { credit: fromCents(amount) }) },
    ];
    return;
  }
  const atLimit = describeCreditAt(quoted, limit);
  // A young person's premium may be so low that there is no credit on either side of the limit.
  if (atLimit.values?.credit === 0) return;
  yield [
    'over-income-limit',
    `Your income is ${dollars(distance)} over the limit. ${atLimit.text} The income that counts is after deductions such as IRA and HSA contributions.`,
    { ...values, ...atLimit.values },
  ];
}

function* noteHsaDeposit(quoted: Quoted, { basis }: Credit): Notes {
  const { request, market, place, county, law, costs } = quoted;
  const limit = basis && findIncomeLimit(basis.law, basis);
  if (basis === undefined || limit === undefined || basis.income <= limit || request.credit !== undefined)
    return;
  const deposit = basis.income - limit;
  const atLimit = findAssistance({ ...request, income: fromCents(limit) }, market, place, county.state, law);
  if (deposit > findMaxHsaDeposit(basis, atLimit.enrollees, costs.months)) return;
  // A bronze plan can cost less than the credit, and then gets only a part of it.
  const bronze = findOffers(request, market, place, atLimit).offers.filter(
    ({ plan, credit }) => plan.kind.metal === 'bronze' && credit > 0,
  );
  const [cheapest] = findLowest(bronze, 1, ({ premium }) => premium, byPlanId);
  if (cheapest === undefined) return;
  const total = cheapest.credit * costs.months;
  yield [
    'hsa-deposit',
    `With an HSA-eligible bronze plan, putting ${dollars(deposit)} into a health savings account (HSA) brings your income down to the limit. That brings back a tax credit of ${dollars(cheapest.credit)} a month, or ${dollars(total)} in all, and the deposit stays yours.`,
    { deposit: fromCents(deposit), credit: fromCents(cheapest.credit), total: fromCents(total) },
  ];
}

function* noteMonthlyIncome({ basis }: Credit): Notes {
  if (basis?.monthlyIncome === undefined) return;
  const { monthlyIncome, income } = basis;
  yield [
    'monthly-income',
    `Medicaid and CHIP go by your current income of ${dollars(monthlyIncome)} a month. The tax credit goes by the whole year's, ${dollars(income)}. Report it if your income changes again.`,
    { monthlyIncome: fromCents(monthlyIncome), income: fromCents(income) },
  ];
}

function* noteJobOffer({ request, assistance }: Quoted, { basis, amount }: Credit): Notes {
  if (basis === undefined) return;
  const results = request.people
    .filter((person, at) => !hasNoPlan(person) && assistance.programs[at] === 'none')
    .map((person) => judgeOfferFor(person, request, basis));
  const limit = findAffordableLimit(basis.law, basis.income);
  const values = { limit: fromCents(limit) };
  if (results.includes('affordable')) {
    const percent = basis.law.affordability / 100;
    yield [
      'affordable-offer',
      `A job's plan counts as affordable if it costs at most ${dollars(limit)} a month, which is ${percent}% of your income. Whoever has such an offer gets no tax credit, even after declining it.`,
      { ...values, percent },
    ];
  }
  if (results.includes('unaffordable')) {
    yield [
      'unaffordable-offer',
      `A job's plan that costs more than ${dollars(limit)} a month does not count as affordable. Whoever would pay that much can decline it and keep any tax credit.`,
      values,
    ];
  }
  const isOpen = results.includes('unknown') && amount !== 0;
  if (isOpen) {
    yield [
      'unknown-offer',
      `Ask what the job's cheapest plan costs. At ${dollars(limit)} a month or less for the employee alone, the employee gets no tax credit. At that price or less for the whole family, nobody does.`,
      values,
    ];
  }
  if (isOpen || results.includes('affordable')) {
    yield [
      'minimum-value',
      "This assumes that the job's plan meets the minimum value standard, as most do. Its Summary of Benefits and Coverage says so. If it does not, declining it keeps the tax credit.",
    ];
  }
}
