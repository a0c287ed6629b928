/** Finds a plan by what its member knows: the insurer as people call it, the name on a card, or the ID. */

import { toWords } from '../../../src/plan/care/benefits.ts';
import { splitVariant, toShownId } from '../../../src/plan/id.ts';
import { listOtherNames } from '../../../src/plan/insurer-names.ts';
import type { Quote } from '../../../src/plan/types.ts';

export type NamedPlan = NonNullable<Quote['previousPlans']>[number];

/** Cards and filings add or omit these freely. */
const fillers = new Set(
  'and care co company de health healthcare id inc insurance of plan plans r sm the tm'.split(' '),
);

/** Numbers stand apart, so that `HMO205` has the words of `HMO℠ 205`, and `7,500` is one. */
const split = (text: string): string[] =>
  toWords(text.replaceAll(/(?<=\d),(?=\d{3})/g, '')).flatMap((word) => word.match(/\d+|\D+/g) ?? []);

function listNames({ objectId, planName = '', issuer = '', metalLevel = '' }: NamedPlan): string[] {
  const state = /^\d{5}([A-Z]{2})/.exec(toShownId(objectId))?.[1] ?? '';
  const initials = split(issuer).flatMap((word) => (word === 'and' || word === 'of' ? [] : word.charAt(0)));
  return [planName, issuer, metalLevel, initials.join(''), ...listOtherNames(issuer, state)];
}

/** Returns 1 for a whole word, less for a beginning, and otherwise 0. `MyBlue` and `My Blue` match each other. */
function rate(typed: string, names: readonly (readonly string[])[]): number {
  if (names.some((words) => words.includes(typed))) return 1;
  // "Silver 50" is another plan than "Silver 5000".
  if (/\d/.test(typed)) return 0;
  const begins = (words: readonly string[]) =>
    words.some((_, at) => words.slice(at).join('').startsWith(typed));
  return names.some(begins) ? 0.9 : 0;
}

function findById(plans: readonly NamedPlan[], text: string): NamedPlan[] {
  const typed = toWords(text).join('');
  return plans.filter(({ objectId }) => {
    const id = toWords(splitVariant(toShownId(objectId)).standardId).join('');
    // A card may add the variant. A shorter text may be a deductible.
    return (
      id.length > 4 && (typed.includes(id) || (typed.length > 4 && /\d/.test(typed) && id.includes(typed)))
    );
  });
}

function fit(plan: NamedPlan, typed: readonly string[], needed: readonly string[]) {
  const names = listNames(plan).flatMap((name) => [
    split(name),
    split(name.replaceAll(/(?<=[a-z])(?=[A-Z])/g, ' ')),
  ]);
  const rates = new Map(typed.map((word) => [word, rate(word, names)]));
  return {
    plan,
    found: needed.filter((word) => rates.get(word)).length,
    score: [...rates.values()].reduce((sum, each) => sum + each, 0),
    untyped: split(plan.planName ?? '').filter((word) => !rates.has(word)).length,
  };
}

/**
 * Returns the plans that fit, best first. One that fits better by the name of a variant has that name. If none has every
 * word, it returns those that come closest, and `isInexact`.
 */
export function searchByName(
  plans: readonly NamedPlan[],
  text: string,
): { readonly plans: readonly NamedPlan[]; readonly isInexact: boolean } {
  const typed = [...new Set(split(text))];
  if (typed.length === 0) return { plans, isInexact: false };
  const withId = findById(plans, text);
  if (withId.length > 0) return { plans: withId, isInexact: false };
  // A single letter may mark a variant, as in `Silver-D`.
  const distinctive = typed.filter((word) => !fillers.has(word) && !/^\D$/.test(word));
  const needed = distinctive.length > 0 ? distinctive : typed;
  const fits = plans.map((plan) =>
    (plan.variantNames ?? [])
      .map((planName) => fit({ ...plan, planName }, typed, needed))
      .reduce((best, each) => (each.score > best.score ? each : best), fit(plan, typed, needed)),
  );
  const most = Math.max(0, ...fits.map(({ found }) => found));
  const isInexact = most < needed.length;
  const best = fits
    .filter(({ found }) => found >= (isInexact ? Math.max(1, most - 1) : most))
    .sort((a, b) => b.score - a.score || a.untyped - b.untyped);
  return { plans: best.map(({ plan }) => plan), isInexact };
}
