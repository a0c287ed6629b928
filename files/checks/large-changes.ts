/** Changes that are larger than a correction usually is, although the new value may be plausible by itself. */
import { count } from '../../src/lib/count.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import { toMoney, toPrice } from '../../src/plan/care/cost-sharing.ts';
import { listSoldCounties } from '../../src/plan/rates/stated-rates.ts';
import type { Benefit, Plan, Premium } from '../../src/plan/types.ts';
import { nameArea, toArea } from './check-rate-table.ts';
import { type Doubt, limitLabels, limitNames, sharedLabels, toPercent } from './finding.ts';
import { listNamedRates } from './rate-names.ts';
import { toSubject } from './subject.ts';

/** A rate increase of 15% is subject to review (45 CFR 154.200). */
const largeRatePercent = 15;
const largeEhbShare = 0.05;
/** Cost sharing must double or halve, and differ by at least this much. */
const steps = { limit: 250, copay: 20, coinsurance: 0.15 };

const isFar = (step: number, from = 0, to = 0): boolean =>
  Math.abs(to - from) >= step && Math.max(from, to) >= 2 * Math.min(from, to);

export function* findLargeChanges(before: Plan, after: Plan): Generator<Doubt> {
  for (const limit of limitNames) {
    const [from, to] = [before.planCostShares[limit], after.planCostShares[limit]];
    if (from === undefined) continue;
    if (to === undefined) yield { limit, text: `The ${limitLabels[limit]} of ${toMoney(from)} is removed.` };
    else if (isFar(steps.limit, from, to))
      yield { limit, text: `The ${limitLabels[limit]} changes from ${toMoney(from)} to ${toMoney(to)}.` };
  }
  yield* compareBenefits(before, after);
  yield* compareLinkedServices(before, after);
  if (before.premiums !== after.premiums) yield* compareAreas(before, after);
  for (const property of ['metalLevel', 'market', 'state'] as const) {
    const [from, to = 'none'] = [before[property], after[property]];
    if (from !== undefined && from !== to)
      yield { property, text: `The ${sharedLabels[property]} changes from ${from} to ${to}.` };
  }
  const [from, to] = [before.ehbShare, after.ehbShare];
  if (from !== undefined && to !== undefined && Math.abs(to - from) > largeEhbShare)
    yield {
      property: 'ehbShare',
      text: `The EHB share changes from ${toPercent(from)} to ${toPercent(to)}.`,
    };
}

const waitsForDeductible = ({ deductibleApplies = 'no' }: Benefit) => deductibleApplies !== 'no';

function* compareBenefits(before: Plan, after: Plan): Generator<Doubt> {
  const { benefits } = toSubject(after);
  for (const [service, from] of toSubject(before).benefits) {
    const to = benefits.get(service);
    if (!from.covered) continue;
    if (!to?.covered) yield { service, text: `${from.name} is ${to ? 'no longer covered' : 'removed'}.` };
    else if (
      isFar(steps.copay, from.copay, to.copay) ||
      isFar(steps.coinsurance, from.coinsurance, to.coinsurance) ||
      waitsForDeductible(from) !== waitsForDeductible(to)
    )
      yield { service, text: `${from.name} changes from ${toPrice(from)} to ${toPrice(to)}.` };
  }
}

function* compareLinkedServices(before: Plan, after: Plan): Generator<Doubt> {
  const earlier = new Map(
    before.linkedPlanServices.map((each) => [each.objectId, each.planserviceCostShares]),
  );
  for (const { objectId: service, linkedService, planserviceCostShares: to } of after.linkedPlanServices) {
    const from = earlier.get(service) ?? to;
    for (const name of ['copay', 'deductible'] as const) {
      if (!isFar(name === 'copay' ? steps.copay : steps.limit, from[name], to[name])) continue;
      const text = `${linkedService.name}: the ${name} changes from ${toMoney(from[name])} to ${toMoney(to[name])}.`;
      yield { service, text };
    }
  }
}

function* compareAreas(before: Plan, after: Plan): Generator<Doubt> {
  const kept = new Set(listSoldCounties(after));
  const lost = listSoldCounties(before).filter((county) => !kept.has(county));
  if (lost.length > 0)
    yield {
      property: 'premiums',
      text: `The plan is no longer sold in ${count(lost.length, 'county', 'counties')}.`,
    };
  const earlier = groupBy(before.premiums ?? [], nameArea);
  for (const [area, tables] of groupBy(after.premiums ?? [], nameArea))
    for (const [at, to] of tables.entries()) {
      const from = earlier.get(area)?.[at];
      if (from !== undefined && from !== to) yield* compareRates(from, to);
    }
}

function* compareRates(before: Premium, after: Premium): Generator<Doubt> {
  const earlier = listNamedRates(before);
  const large = listNamedRates(after).flatMap(({ key, name, rate: to }, at) => {
    const from = earlier[at]?.rate;
    if (typeof from !== 'number' || typeof to !== 'number') return [];
    return Math.round((100 * Math.abs(to - from)) / from) >= largeRatePercent ? { key, name, from, to } : [];
  });
  const shown = large.find(({ key }) => key === 'prices/21') ?? large[0];
  if (shown === undefined) return;
  const more =
    large.length > 1 ? ` In all, ${large.length} rates change by ${largeRatePercent}% or more.` : '';
  const text = `${nameArea(after)}: the ${shown.name} changes from ${toMoney(shown.from)} to ${toMoney(shown.to)}.${more}`;
  yield { ...toArea(after), text, ...(large.length === 1 && { rate: shown.key }) };
}
