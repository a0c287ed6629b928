/** Explains a renewal to the shopper: what happens to the plan, what was assumed, and why an amount is unknown. */

import { variantLabels } from '../../../src/plan/id.ts';
import { independentAge } from '../../../src/plan/rating/household.ts';
import type { Market } from '../../../src/plan/rating/market.ts';
import type { Place } from '../../../src/plan/rating/premium.ts';
import type { PlanCard } from '../../../src/plan/rating/rate-card.ts';
import type { QuoteRequest, Renewal } from '../../../src/plan/types.ts';
import type { Offer } from '../quote/offers.ts';
import { listNotes } from '../quote/quote-item.ts';
import { toSubsidy } from '../quote/quote-subsidy.ts';
import type { RenewalNote as Note, PlanNote, RenewalNoteValues } from '../rating/note-codes.ts';
import { hasNoPlan, isCreditEligible } from '../subsidy/applicants.ts';
import type { Assistance } from '../subsidy/assistance.ts';
import { medicareAge, minParentYears } from '../subsidy/programs.ts';
import { chooseVariant } from '../subsidy/variant.ts';
import type { CarriedOver } from './carried-over.ts';
import { toPlanId } from './crosswalk.ts';

/** A household in one of the two years. */
export interface Year {
  readonly request: QuoteRequest;
  readonly market: Market;
  readonly place: Place;
  readonly assistance: Assistance;
  /** False if they may have a credit, but its amount is unknown. */
  readonly isCreditKnown: boolean;
}

export function knowsCredit(offer: Offer, { isCreditKnown }: Year): boolean {
  return !offer.canGetCredit || (isCreditKnown && !(offer.lacksEhbShare && offer.credit === 0));
}

export function describeRenewal(
  status: Renewal['status'],
  current: PlanCard,
  next: PlanCard | undefined,
  year: number,
  hasInsurerLeft: boolean,
): string {
  const name = current.planName ?? toPlanId(current);
  const nextName = next && (next.planName ?? toPlanId(next));
  const details: Record<Renewal['status'], string> = {
    'same-plan': `${name} continues in ${year}${nextName === name ? '' : ` as ${nextName}`}.`,
    'other-plan': `In ${year}, ${nextName} replaces ${nextName === name ? 'your plan of the same name' : name}.`,
    'other-insurer': `In ${year}, ${nextName} from another insurer replaces ${name}. Check that your doctors and drugs are covered.`,
    ended: `${name} ends where you live, and no plan replaces it. Choose a new plan for ${year}.`,
    'not-stored': `We have no ${year} successor to ${name}. That does not mean the plan ends: check your renewal notice.`,
    ambiguous: `More than one ${year} plan is listed as the successor to ${name}. Check your renewal notice.`,
    'needs-zip-code': `What happens to ${name} in ${year} differs within this county. Add your ZIP code.`,
    'not-offered': `The ${year} successor to ${name} is not offered to your household, for example because of an age limit. Check your renewal notice, or choose a new plan.`,
    'unknown-premium': `${name} renews as ${nextName}, but its ${year} premium for your household is unknown.`,
  };
  if (!hasInsurerLeft) return details[status];
  const isOver = status === 'ended' || status === 'not-stored';
  const rest = isOver ? `${name} ends, so choose a new plan.` : details[status];
  return `${current.issuer ?? 'Your insurer'} is leaving the Marketplace in your county in ${year}. ${rest}`;
}

/** Says which of the two years a plan's notes are about. */
export const inYear = (notes: readonly PlanNote[], planYear: number): Note[] =>
  // The compiler loses track of which values belong to which code.
  notes.map(
    ({ code, text, values }) =>
      ({ code, text: `${planYear}: ${text}`, values: { ...values, planYear } }) as Note,
  );

export function noteYear(offer: Offer | undefined, year: Year): Note[] {
  const { planYear } = year.market;
  if (offer === undefined) {
    const text =
      year.assistance.enrollees.length === 0
        ? `There is no ${planYear} premium, because no one who needs coverage had been born yet.`
        : `Your ${planYear} premium is unknown, because we have no rate that fits your household and address in that year.`;
    return [
      { code: 'unknown-premium', text, values: { planYear, people: year.assistance.enrollees.length } },
    ];
  }
  if (!knowsCredit(offer, year)) {
    const text = `Your ${planYear} tax credit cannot be calculated, so only the premium before the credit is known.`;
    return [{ code: 'unknown-credit', text, values: { planYear } }];
  }
  const notes = inYear(listNotes(offer, undefined) ?? [], planYear);
  const { credit, silverVariant } = year.assistance;
  if (credit?.amount === 0) {
    const { detail, status } = toSubsidy(credit, silverVariant, undefined);
    return [...notes, { code: 'no-credit', text: `${planYear}: ${detail}`, values: { planYear, status } }];
  }
  if (offer.plan.kind.variant !== '00' || !credit?.amount) return notes;
  const text = `The ${planYear} plan is off-exchange, so it gets no tax credit.`;
  return [...notes, { code: 'off-exchange', text, values: { planYear } }];
}

/** Warns if the income does not fit the cost-sharing reductions that the household has. */
export function noteVariant({ kind }: PlanCard, { market, assistance }: Year): Note[] {
  const { variant = '01' } = kind;
  if (variant === '00' || variant === '01' || variant === chooseVariant(kind, assistance.silverVariant))
    return [];
  const text = `Your ${market.planYear} plan is "${variantLabels[variant]}", which does not match the income and household used here. Your actual credit probably differed.`;
  return [{ code: 'other-variant', text, values: { planYear: market.planYear, variant } }];
}

export function noteCarriedOver(facts: CarriedOver, { market: { planYear } }: Year): Note[] {
  const values = { planYear };
  const notes: (Note | false | undefined)[] = [
    facts?.tribalMembers && {
      code: 'kept-tribal',
      text: `Your ${planYear - 1} plan is only for members of a tribe, so these prices assume that everyone on it is one.`,
      values,
    },
    facts?.withoutProgram && {
      code: 'kept-no-program',
      text: `Your ${planYear - 1} plan shows that you qualified for a tax credit, and not for Medicare, Medicaid or a state program. These prices assume that this has not changed. If it has, your credit ends.`,
      values,
    },
    facts?.hasCatastrophicExemption && {
      code: 'needs-exemption',
      text: `From age 30, a catastrophic plan requires a hardship or affordability exemption. You need one again for ${planYear}.`,
      values,
    },
  ];
  return notes.flatMap((note) => note || []);
}

export function noteHousehold(before: Year, now: Year): Note[] {
  const notes: Note[] = [];
  const [last, next] = [before.market.planYear, now.market.planYear];
  // The compiler checks the values of each call, but cannot follow a generic code into the union.
  const add = <Code extends keyof RenewalNoteValues>(
    code: Code,
    text: string,
    values?: RenewalNoteValues[Code],
  ) => notes.push({ code, text, values: { planYear: next, ...values } } as Note);
  const { income, previousIncome } = now.request;
  const isSameIncome = income !== undefined && previousIncome === undefined;
  const sameIncome = isSameIncome ? ', with the same income' : '';
  add(
    'year-younger',
    `Amounts for ${last} assume that everyone was a year younger${sameIncome}.`,
    isSameIncome ? { income } : {},
  );
  if (before.request.people.some(hasNoPlan))
    add('same-coverage', `Amounts for ${last} leave out the people who need no coverage in ${next}.`);
  if (before.assistance.credit !== undefined && !before.assistance.enrollees.every(isCreditEligible)) {
    add(
      'same-eligibility',
      `Amounts for ${last} assume that whoever can't get a tax credit in ${next} had none then, either. If they had one, you paid less than shown.`,
    );
  }
  if (now.request.jobOffer !== undefined && before.assistance.credit !== undefined)
    add('new-offer', `Amounts for ${last} assume that the job's offer is new in ${next}.`);

  const { enrollees } = now.assistance;
  const agesBefore = before.assistance.enrollees.map(({ age }) => age);
  const agesNow = enrollees.map(({ age }) => age);
  if (agesBefore.length > 0 && agesBefore.map((age) => age + 1).join() !== agesNow.join()) {
    add(
      'different-people',
      `The premiums cover different people, because of a birth or a public program such as Medicaid or Medicare. Ages in ${last}: ${agesBefore.join(', ')}. In ${next}: ${agesNow.join(', ')}.`,
      { agesBefore: agesBefore.join(', '), ages: agesNow.join(', ') },
    );
  }
  const unstated = Math.max(...agesNow) >= independentAge + minParentYears ? 'dependent' : 'self';
  if (
    enrollees.some(
      ({ age, relationship = unstated }) => age === independentAge && relationship === 'dependent',
    )
  ) {
    add(
      'turns-26',
      `A child who has turned 26 usually needs a policy of their own, but is included in the ${next} premium.`,
    );
  }
  if (agesNow.includes(medicareAge)) {
    add(
      'turns-65',
      `Someone who has turned 65 usually moves to Medicare, but is included in the ${next} premium.`,
    );
  }
  return notes;
}
