import type { QuoteRequest, Renewal } from '../../../src/plan/types.ts';

export type CarriedOver = Renewal['carriedOver'];

/** Returns the request with the facts that the current plan shows about the household. */
export function carryOver(request: QuoteRequest, facts: CarriedOver): QuoteRequest {
  if (facts === undefined) return request;
  const { tribalMembers, withoutProgram, hasCatastrophicExemption } = facts;
  return {
    ...request,
    ...(hasCatastrophicExemption && { hasCatastrophicExemption }),
    people: request.people.map((person, at) => ({
      ...person,
      ...(tribalMembers?.includes(at) && { isTribalMember: true }),
      ...(withoutProgram?.includes(at) && { program: 'none' }),
    })),
  };
}

/** Everyone on such a policy qualifies for a tax credit, and so for no public program (45 CFR 155.305(f), (g)). */
export const creditVariants = ['02', '04', '05', '06'];
