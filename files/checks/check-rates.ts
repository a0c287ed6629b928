/** Whether a plan's variants share their rates, and whether each distinct table of rates is in order. */

import { toMoney } from '../../src/plan/care/cost-sharing.ts';
import { ageBands, listBandRates } from '../../src/plan/rating/premium.ts';
import type { Premium } from '../../src/plan/types.ts';
import { checkRateTable, nameArea, toArea } from './check-rate-table.ts';
import type { LocatedFinding } from './finding.ts';
import { nameTier } from './rate-names.ts';
import type { Subject } from './subject.ts';

/** Rates, and the variants that have them. */
interface Table {
  readonly premium: Premium;
  readonly owners: [Subject, ...Subject[]];
}

export function checkRates(subjects: readonly Subject[]): LocatedFinding[] {
  // The off-exchange variant may be sold in other areas, and a variant without any rates has yet to get them.
  const onExchange = subjects.filter(
    ({ plan, kind: { variant = '00' } }) => variant !== '00' && plan.premiums?.length,
  );
  return listAreas(subjects).flatMap((tables) => [
    ...compareTables(tables, onExchange),
    ...tables.flatMap(({ premium, owners }) =>
      checkRateTable(premium, owners[0]).map((fault) => ({ ...fault, objectIds: listIds(owners) })),
    ),
  ]);
}

const listIds = (subjects: readonly Subject[]) => subjects.map(({ plan }) => plan.objectId);

/** Returns the distinct tables of each rating area and period. */
function listAreas(subjects: readonly Subject[]): Table[][] {
  const areas = new Map<string, Table[]>();
  for (const subject of subjects) {
    // A variant can have several tables for one area. Each is compared with those in the same position.
    const counts = new Map<string, number>();
    for (const premium of subject.plan.premiums ?? []) {
      const area = `${premium.ratingArea} ${premium.validFrom}`;
      const count = counts.get(area) ?? 0;
      counts.set(area, count + 1);
      const tables = areas.get(`${area} ${count}`) ?? [];
      const same = tables.find((table) => findDifference(table.premium, premium) === undefined);
      if (same === undefined) areas.set(`${area} ${count}`, [...tables, { premium, owners: [subject] }]);
      else same.owners.push(subject);
    }
  }
  return [...areas.values()];
}

/** Returns the first rate in which two tables differ: what it is for, both amounts, and its key. */
function findDifference(a: Premium, b: Premium): readonly [string, string, string, string] | undefined {
  const show = (rate: unknown) => (typeof rate === 'number' ? toMoney(rate) : 'missing');
  for (const [name, label] of [
    ['prices', 'rate'],
    ['tobaccoPrices', 'tobacco rate'],
  ] as const) {
    if (a[name] === b[name]) continue;
    const [first, second] = [listBandRates(a[name]), listBandRates(b[name])];
    const at = first.findIndex((rate, band) => rate !== second[band]);
    if (at >= 0)
      return [
        `${label} at age ${ageBands[at]}`,
        show(first[at]),
        show(second[at]),
        `${name}/${ageBands[at]}`,
      ];
  }
  if (a.familyPrices === b.familyPrices) return undefined;
  const [first, second]: Record<string, number>[] = [a.familyPrices ?? {}, b.familyPrices ?? {}];
  const tier = Object.keys({ ...first, ...second }).find((name) => first?.[name] !== second?.[name]);
  if (tier === undefined) return undefined;
  return [
    `rate for the tier "${nameTier(tier)}"`,
    show(first?.[tier]),
    show(second?.[tier]),
    `familyPrices/${tier}`,
  ];
}

/** The variants of a plan are one plan, with one premium (45 CFR 156.80(d), 156.420). */
function compareTables(tables: readonly Table[], onExchange: readonly Subject[]): LocatedFinding[] {
  const [first, second] = tables
    .map(({ premium, owners }) => ({ premium, owners: onExchange.filter((each) => owners.includes(each)) }))
    .filter(({ owners }) => owners.length > 0);
  if (first === undefined || first.owners.length === onExchange.length) return [];
  const name = (owners: readonly Subject[]) =>
    `variant${owners.length > 1 ? 's' : ''} ${owners.map(({ kind }) => kind.variant).join(', ')}`;
  const difference = second && findDifference(first.premium, second.premium);
  const detail =
    second && difference
      ? `the ${difference[0]} is ${difference[1]} in ${name(first.owners)}, but ${difference[2]} in ${name(second.owners)}`
      : `there are rates in ${name(first.owners)}, but none in ${name(onExchange.filter((each) => !first.owners.includes(each)))}`;
  return [
    {
      code: 'rates-differ',
      severity: 'illegal',
      objectIds: listIds(onExchange),
      ...toArea(first.premium),
      ...(difference && { rate: difference[3] }),
      text: `${nameArea(first.premium)}: ${detail}. On-exchange variants must share their rates.`,
    },
  ];
}
