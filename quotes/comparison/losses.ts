/**
 * Decides whether a new version of a market is worse: much of the data that quotes use disappears, or amounts change
 * sharply and no CMS landscape file confirms them. A correction of a few plans does not count, unless it is extreme.
 * The landscape file is the government's list of plans and prices by county.
 */
import { count } from '../../src/lib/count.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import { toShownId } from '../../src/plan/id.ts';
import { counties as allCounties } from '../../src/plan/places/counties.ts';
import { nameCounties } from '../rules/rating/source.ts';
import { describeMove, describeTerm, nameFields } from './describe.ts';
import { isQuoted, sumTallies, type Tallies } from './fields.ts';
import { essentials, type Measures } from './market-change.ts';
import { findLargest, isExtreme, isFar } from './moves.ts';
import type { PlanMove } from './plan-moves.ts';

/**
 * A change of up to this many plans usually counts as an ordinary correction. `isMany` lowers the limit to half of a
 * small market, but `isOverFew` does not. All cost-sharing versions of a plan count as one plan.
 */
const fewPlans = 5;

/** Fields that list missing rates, so losing them is an improvement. */
const gaps = /^premiums\.unknown/;

/** Returns how a market gets worse, each as a clause. */
export function listLosses(measures: Measures): string[] {
  const { planCount, benchmarks, lists } = measures;
  if (planCount === 0) return [];
  const isMany = (plans: number) => plans > Math.min(fewPlans, planCount / 2);
  return [
    ...listCollapses(measures, isMany),
    ...lists.flatMap(({ name, before, after }) =>
      after < before / 2 ? `${name} would shrink from ${count(before, 'entry', 'entries')} to ${after}` : [],
    ),
    ...sayWhere(benchmarks.lost, 'the tax credit would be lost'),
    ...sayWhere(measures.contradicted, "rates would no longer agree with CMS's landscape file"),
    ...listFarMoves(measures, isMany),
  ];
}

type IsMany = (plans: number) => boolean;

function listCollapses({ insurers }: Measures, isMany: IsMany): string[] {
  const listCollapsed = (tallies: Tallies) =>
    [...tallies].filter(([field, { had, lost, losers }]) => {
      // Lost rates or benefits count even if most plans keep theirs, because such a loss is not a correction.
      const isMost = lost > had / 2 || field === 'premiums' || field === 'benefits';
      return isMost && isMany(losers.size) && isQuoted(field) && !gaps.test(field);
    });
  const describe = (collapsed: ReturnType<typeof listCollapsed>, whose: string) =>
    [...groupBy(collapsed, ([field, { had, lost }]) => toLoss(field, had, lost))].map(([text, group]) => {
      const fields = group.flatMap(([field]) => (field === 'plans' ? [] : field));
      return `it would lose ${fields.length === 0 ? '' : `${nameFields(fields, 6)} `}${text}${whose}`;
    });
  const inMarket = listCollapsed(sumTallies(insurers.map(({ tallies }) => tallies)));
  const ofInsurers = insurers.flatMap(({ name, tallies, has }) => {
    const vanishing = Object.entries(essentials).filter(
      ([field]) => tallies.get(field)?.had && !has.has(field),
    );
    const said = [...vanishing, ...inMarket].map(([field]) => field);
    const own = listCollapsed(tallies).filter(([field]) => !said.includes(field));
    return [
      ...vanishing.map(([, words]) => `it would have no ${words} of ${name}`),
      ...describe(own, ` of ${name}`),
    ];
  });
  return [...ofInsurers, ...describe(inMarket, '')];
}

const toLoss = (field: string, had: number, lost: number) =>
  `${field === 'plans' ? '' : 'in '}${lost.toLocaleString('en-US')} of ${count(had, 'plan variant')}`;

const countPlans = (moves: readonly PlanMove[]): number => new Set(moves.map(({ planId }) => planId)).size;

function listFarMoves({ moves, benchmarks, isConfirmed }: Measures, isMany: IsMany): string[] {
  const { premiums, care, departures, terms } = moves.unconfirmed;
  // Unlike `isMany`, this ignores the market's size: even in a small one, a few plans may correct a copay or a service
  // area.
  const isOverFew: IsMany = (plans) => plans > fewPlans;
  function explain<Each extends PlanMove>(
    all: readonly Each[],
    isTooMany: IsMany,
    describe: (held: readonly Each[]) => string | undefined,
  ): string[] {
    const held = isTooMany(countPlans(all)) ? all : all.filter(isExtreme);
    const largest = findLargest(held);
    return largest === undefined ? [] : [`move ${describe(held)}, most in ${toShownId(largest.planId)}`];
  }
  // A change of the benchmark (the premium on which tax credits are based) needs no minimum number of plans, because
  // one plan can change everybody's credit.
  const credits = benchmarks.moves.filter((move) => isFar(move) && !move.counties.every(isConfirmed));
  const left = isOverFew(countPlans(departures)) ? departures.flatMap(({ counties }) => counties) : [];
  return [
    ...explain(premiums, isMany, (held) => describeMove('premiums', held)),
    ...sayWhere([...new Set(left)], `remove premiums of ${count(departures.length, 'plan variant')}`),
    ...(credits.length === 0 ? [] : [`move ${describeMove('benchmarks', credits)}`]),
    ...explain(care, isMany, (held) => describeMove('care', held)),
    ...[...groupBy(terms, ({ field }) => field).values()].flatMap((all) =>
      explain(all, isOverFew, describeTerm),
    ),
  ].map((text) => `it would ${text}, and no landscape file confirms that`);
}

function sayWhere(counties: readonly string[], text: string): string[] {
  const names = counties.toSorted().map((county) => allCounties.get(county)?.name ?? county);
  return names.length === 0 ? [] : [`${text} in ${nameCounties(names)}`];
}
