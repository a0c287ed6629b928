/** Whether the cost sharing of a plan's variants fits together (45 CFR 156.420). */

import { toMoney, toPrice } from '../../src/plan/care/cost-sharing.ts';
import { hasPrice } from '../../src/plan/has-price.ts';
import { type Variant, variantLabels } from '../../src/plan/id.ts';
import type { Benefit } from '../../src/plan/types.ts';
import { type Fault, type Finding, type LimitName, limitLabels, limitNames } from './finding.ts';
import { essentialServices, type Subject } from './subject.ts';
import { standardVariants } from './variants.ts';

export function compareVariants(subjects: readonly Subject[]): Finding[] {
  const pick = (variants: readonly Variant[]) =>
    variants.flatMap((variant) => subjects.find(({ kind }) => kind.variant === variant) ?? []);
  const twins = pick(standardVariants);
  const [standard] = pick(['01', '03', '00']);
  const ladder = [...(standard ? [standard] : []), ...pick(['04', '05', '06'])];
  const rises = ladder.flatMap((richer, at) => {
    const poorer = ladder[at - 1];
    return poorer === undefined ? [] : about([poorer, richer], findRises(poorer, richer));
  });
  return [...(twins.length > 1 ? about(twins, findDifferences(twins)) : []), ...rises];
}

const about = (subjects: readonly Subject[], faults: Iterable<Fault>): Finding[] =>
  Array.from(faults, (fault) => ({ ...fault, objectIds: subjects.map(({ plan }) => plan.objectId) }));

/** A price that is only text cannot be compared. */
const isKnown = (benefit: Benefit | undefined): benefit is Benefit =>
  benefit !== undefined && (!benefit.covered || hasPrice(benefit));

/** Without a deductible, a price "after deductible" is the same as one without. */
const findRelation = ({ plan }: Subject, { deductibleApplies = 'no' }: Benefit) =>
  plan.planCostShares.deductible > 0 || plan.planCostShares.drugDeductible ? deductibleApplies : 'no';

function isSamePrice(subject: Subject, a: Benefit, b: Benefit): boolean {
  if (!a.covered || !b.covered) return a.covered === b.covered;
  return (
    (a.copay ?? 0) === (b.copay ?? 0) &&
    (a.coinsurance ?? 0) === (b.coinsurance ?? 0) &&
    (!a.copay || a.per === b.per) &&
    findRelation(subject, a) === findRelation(subject, b)
  );
}

const individualLimits: Partial<Record<LimitName, LimitName>> = {
  familyDeductiblePerPerson: 'deductible',
  familyDrugDeductiblePerPerson: 'drugDeductible',
  familyOutOfPocketLimitPerPerson: 'outOfPocketLimit',
};

/** Imports store an amount per person only if it differs from the individual one. */
const findAmount = ({ plan: { planCostShares: shares } }: Subject, limit: LimitName): number | undefined =>
  shares[limit] ?? shares[individualLimits[limit] ?? limit];

function* findDifferences(twins: readonly Subject[]): Generator<Fault> {
  const code = 'variants-differ';
  const list = (describe: (twin: Subject) => string | undefined) =>
    twins.flatMap((twin) => describe(twin)?.concat(` in variant ${twin.kind.variant}`) ?? []).join(', ');
  for (const limit of limitNames) {
    if (twins.every(({ plan }) => plan.planCostShares[limit] === undefined)) continue;
    const amounts = new Set(twins.map((twin) => findAmount(twin, limit)));
    if (amounts.size === 1) continue;
    const each = list((twin) => {
      const amount = findAmount(twin, limit);
      return amount === undefined ? 'not given' : toMoney(amount);
    });
    const severity = amounts.size - Number(amounts.has(undefined)) > 1 ? 'illegal' : 'unusual';
    yield { code, severity, limit, text: `The ${limitLabels[limit]} should be the same, but is ${each}.` };
  }
  for (const [at, first] of twins.slice(0, -1).entries())
    for (const [service, benefit] of first.benefits) {
      const differs = (twin: Subject, index: number) => {
        const other = index > at ? twin.benefits.get(service) : undefined;
        return isKnown(other) && !isSamePrice(first, benefit, other);
      };
      if (!isKnown(benefit) || !twins.some(differs)) continue;
      const each = list(({ benefits }) => {
        const own = benefits.get(service);
        return own && toPrice(own);
      });
      const severity = essentialServices.has(service) ? 'illegal' : 'unusual';
      yield { code, severity, service, text: `${benefit.name} should cost the same, but is ${each}.` };
    }
}

const nameVariant = ({ kind: { variant = '01' } }: Subject): string =>
  variant < '04' ? 'the standard plan' : variantLabels[variant];

/** 45 CFR 156.420(c) and (e) */
function* findRises(poorer: Subject, richer: Subject): Generator<Fault> {
  const fault = { code: 'cost-rises', severity: 'illegal' } as const;
  const contrast = (high: string, low: string) =>
    `${high} in ${nameVariant(richer)}, but ${low} in ${nameVariant(poorer)}. A greater cost-sharing reduction must not cost more.`;
  for (const limit of limitNames) {
    const [low, high] = [poorer.plan.planCostShares[limit], richer.plan.planCostShares[limit]];
    if (low !== undefined && high !== undefined && high > low)
      yield {
        ...fault,
        limit,
        text: `The ${limitLabels[limit]} is ${contrast(toMoney(high), toMoney(low))}`,
      };
  }
  for (const service of essentialServices) {
    const [low, high] = [poorer.benefits.get(service), richer.benefits.get(service)];
    if (!isKnown(low) || !isKnown(high) || !low.covered) continue;
    const waits = Number(findRelation(richer, high) !== 'no') - Number(findRelation(poorer, low) !== 'no');
    if (!high.covered || costsMore(high, low, waits))
      yield { ...fault, service, text: `${high.name}: ${contrast(toPrice(high), toPrice(low))}` };
  }
}

/**
 * Whether a price is worse in one respect and better in none. A copay in place of a coinsurance can be either.
 *
 * @param waits 1 if only `a` waits for the deductible, -1 if only `b` does
 */
function costsMore(a: Benefit, b: Benefit, waits: number): boolean {
  if (a.copay && b.copay && a.per !== b.per) return false;
  const changes = [(a.copay ?? 0) - (b.copay ?? 0), (a.coinsurance ?? 0) - (b.coinsurance ?? 0), waits];
  return changes.some((change) => change > 0) && changes.every((change) => change >= 0);
}
