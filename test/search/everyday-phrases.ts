import { counties } from '../../src/plan/places/counties.ts';
import { states } from '../../src/plan/states.ts';
import type { Plan } from '../../src/plan/types.ts';
import type { Random } from '../../workshop/chaos/random.ts';

const everyday = [
  'plans',
  'plan',
  'health insurance',
  'show me',
  'the',
  'all',
  'best',
  'coverage',
  'options',
  'I need a',
];

/**
 * Returns some of a plan's facts among everyday words, in any order, and the filters for the same facts.
 *
 * @param hasCounties whether a county may be among the facts, which only quotes can list
 */
export function makePhrase(
  plan: Plan,
  random: Random,
  hasCounties: boolean,
): { q: string; filters: Record<string, string> } {
  const { issuer = '', state = '', metalLevel = '', planType, planYear, attributes, premiums = [] } = plan;
  const { deductible } = plan.planCostShares;
  const dollars = `$${deductible.toLocaleString('en-US')}`;
  const county = random.pick(premiums.flatMap((rates) => rates.counties ?? []));
  const place = counties.get(county)?.name ?? '';
  const facts: [filters: object, ...spellings: string[]][] = [
    [{ issuer }, issuer, `from ${issuer}`],
    [{ metalLevel }, metalLevel, `${metalLevel} level`],
    [{ planType }, planType, `${planType}s`],
    [{ planYear }, `${planYear}`, `for ${planYear}`],
    random.chance(0.5) || !hasCounties
      ? [{ state }, state, `${states[state]}`, `in ${states[state]}`]
      : [{ county }, place, `in ${place.slice(0, -', XX'.length)}`],
    random.chance(0.5)
      ? [
          { deductibleMin: deductible, deductibleMax: deductible },
          `${deductible} deductible`,
          `with a ${dollars} ded`,
        ]
      : [{ deductibleMax: deductible }, `deductible up to ${dollars}`, `${deductible} deductible or less`],
  ];
  if (attributes?.['hsaEligible'] === 'Yes')
    facts.push([{ attribute: 'hsaEligible:Yes' }, 'HSA', 'HSA-eligible']);
  const chosen = random.shuffled(facts).slice(0, random.integer(2, 4));
  const words = [
    ...chosen.map(([, ...spellings]) => random.pick(spellings)),
    ...random.shuffled(everyday).slice(0, random.integer(0, 2)),
  ];
  const q = random.shuffled(words).join(' ');
  return {
    q: random.chance(0.7) ? q.toLowerCase() : q,
    filters: Object.assign({}, ...chosen.map(([filters]) => filters)),
  };
}
