/** An employee can decline an ICHRA that is unaffordable, and take the tax credit instead (26 CFR 1.36B-2(c)(3)(i)(B)). */

import { toDollars } from '../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import type { Quote, QuoteRequest } from '../../../src/plan/types.ts';
import { checkIchra } from '../../rules/group/ichra.ts';
import { isCreditEligible, needsCoverage } from '../../rules/subsidy/applicants.ts';
import { law } from '../../rules/subsidy/law.ts';
import type { Client } from './client.ts';

/** Amounts are monthly. */
export interface Declining {
  /** What the household would get. */
  readonly credit: number;
  /** The lowest allowance for the employee alone that is affordable. */
  readonly minimumAllowance: number;
  /** The file's, if it is certainly less than that. */
  readonly allowance: number | undefined;
}

/** Returns undefined if the client has no ICHRA, can't decline it, or would gain nothing. The client is the employee. */
export async function quoteDeclining(
  { client: { ichra, household }, request }: { readonly client: Client; readonly request?: QuoteRequest },
  ask: (request: QuoteRequest) => Promise<Quote | { readonly refusal: string }>,
): Promise<Declining | undefined> {
  if (ichra === undefined || household?.income === undefined || request?.planYear === undefined)
    return undefined;
  const { people, income, zipCode, county } = household;
  const { planYear } = request;
  const covered = people.filter(needsCoverage);
  const [[employee], yearLaw] = [covered, law[planYear]];
  if (employee === undefined || yearLaw === undefined || covered.some(isCreditEligible)) return undefined;
  const { previousIncome, ...facts } = household;
  const declined = await ask({
    ...facts,
    people: people.map(({ isCreditEligible, ...person }) => person),
    planYear,
    limit: 0,
  });
  const alone = await ask({
    ...(zipCode && { zipCode }),
    ...(county && { county }),
    people: [{ age: employee.age }],
    planYear,
    filter: { metalLevel: ['Silver'] },
    sort: 'premium',
    limit: 1,
  });
  if ('refusal' in declined || 'refusal' in alone) return undefined;
  const [credit, silver] = [declined.subsidy?.credit, alone.items[0]];
  const { allowance } = ichra;
  if (!credit || silver === undefined || credit <= (allowance ?? 0)) return undefined;
  const { isAffordable, minimumAllowance } = checkIchra(yearLaw, {
    income: toCents(income),
    allowance: toCents(allowance ?? 0),
    lowestSilver: toCents(silver.premium),
  });
  // A family's allowance may be higher than the one for the employee alone, which decides.
  if (minimumAllowance === 0 || (isAffordable && covered.length === 1)) return undefined;
  return {
    credit,
    minimumAllowance: fromCents(minimumAllowance),
    allowance: isAffordable ? undefined : allowance,
  };
}

export function describeDeclining({ credit, minimumAllowance, allowance }: Declining): string {
  const gain = `can decline it and get a tax credit of ${toDollars(credit)} a month.`;
  return allowance === undefined
    ? `If their ICHRA pays less than ${toDollars(Math.ceil(minimumAllowance))} a month for the employee alone, it is unaffordable: they ${gain}`
    : `Their ICHRA of ${toDollars(allowance)} a month is unaffordable, so they ${gain}`;
}
