/**
 * What the current plan shows about a household, because the Marketplace has verified it. That outweighs a guess from age and
 * income, but never what the request states.
 */
import type { PlanKind } from '../../../src/plan/kind.ts';
import type { QuotePerson, QuoteRequest } from '../../../src/plan/types.ts';
import { catastrophicAgeLimit } from '../rating/eligibility.ts';
import { needsCoverage } from '../subsidy/applicants.ts';
import type { Assistance } from '../subsidy/assistance.ts';
import { medicareAge, pediatricAgeLimit } from '../subsidy/programs.ts';
import { type CarriedOver, creditVariants } from './carried-over.ts';

/** Everyone on such a policy is a tribal member (45 CFR 155.305(g)(3), 155.350). */
const tribalVariants = ['02', '03'];

/** Each takes a request for the quoted year. */
type Assess = Readonly<Record<'before' | 'now', (request: QuoteRequest) => Assistance>>;

interface Evidence {
  /** The request from which to derive the year before. */
  readonly earlier: QuoteRequest;
  /** What still holds in the quoted year. */
  readonly carriedOver: CarriedOver;
}

export function findEvidence(
  request: QuoteRequest,
  { metal, variant }: Pick<PlanKind, 'metal' | 'variant'>,
  assess: Assess,
): Evidence {
  const { people } = request;
  const covered = people.filter((person) => needsCoverage(person) && person.age > 0);
  if (metal === 'catastrophic') {
    const hadExemption = covered.some(({ age }) => age > catastrophicAgeLimit);
    const isCarried = hadExemption && request.hasCatastrophicExemption === undefined;
    return { earlier: request, carriedOver: isCarried ? { hasCatastrophicExemption: true } : undefined };
  }
  const tribal = tribalVariants.includes(variant ?? '')
    ? covered.filter(({ isTribalMember }) => isTribalMember === undefined)
    : [];
  const hadCredit = creditVariants.includes(variant ?? '');
  const credited = hadCredit ? listSurelyCovered(covered) : [];
  if (tribal.length + credited.length === 0) return { earlier: request, carriedOver: undefined };

  const earlier: QuoteRequest = {
    ...request,
    people: people.map((person) => ({
      ...person,
      ...(hadCredit && covered.includes(person) && { wasCreditEligible: person.wasCreditEligible ?? true }),
      ...(tribal.includes(person) && { isTribalMember: true }),
      ...(credited.includes(person) && { program: 'none' }),
    })),
  };
  const { programs } = assess.now(request);
  // Last year's people are the same, without the newborns.
  const born = people.filter(({ age }) => age > 0);
  const programsBefore = assess.before(request).programs;
  const isSameHousehold =
    born.length === people.length &&
    !hasLowerIncome(request) &&
    assess.before(earlier).silverVariant === variant;
  const withoutProgram = credited.filter((person) => {
    if (person.program !== undefined) return false;
    // Turning 65 since the plan began is a new reason for Medicare.
    if (person.age >= medicareAge) return person.age > medicareAge;
    const program = programs[people.indexOf(person)];
    const wasGuessedBefore = program !== 'none' && program === programsBefore[born.indexOf(person)];
    return isSameHousehold && wasGuessedBefore && !person.isPregnant;
  });
  const toPositions = (some: readonly QuotePerson[]) =>
    some.length === 0 ? undefined : some.map((person) => people.indexOf(person));
  const facts = { tribalMembers: toPositions(tribal), withoutProgram: toPositions(withoutProgram) };
  return { earlier, carriedOver: tribal.length + withoutProgram.length === 0 ? undefined : facts };
}

/** Children often have CHIP while their parents have a plan. They, and anyone with a stated program, count only if no one else does. */
function listSurelyCovered(covered: readonly QuotePerson[]): readonly QuotePerson[] {
  const unstated = covered.filter(({ program = 'none' }) => program === 'none');
  const adults = unstated.filter(({ age }) => age > pediatricAgeLimit);
  return [adults, unstated].find(({ length }) => length > 0) ?? covered;
}

const hasLowerIncome = ({
  income = 0,
  previousIncome = income,
  monthlyIncome = Infinity,
}: QuoteRequest): boolean => Math.min(income, 12 * monthlyIncome) < previousIncome;
