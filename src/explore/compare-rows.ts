import { byImportance, findOutside, isImportant, listServices, type Service } from '../plan/benefits.ts';
import { toMoney, toPrice } from '../plan/cost-sharing.ts';
import { writeLimit } from '../plan-files/sheets/cells.ts';
import type { PlanSummary } from './api.ts';
import { type Year, years } from './search.ts';

/** A plan with what it costs, and the same of a year earlier. */
export interface Compared extends PlanSummary {
  readonly earlier: PlanSummary | undefined;
}

export interface Cell {
  readonly text: string;
  readonly isLowest: boolean;
  /** What differs from a year earlier, such as `+$50 since 2025`. */
  readonly change: string | undefined;
  readonly notes: readonly string[];
}

export interface Row {
  readonly name: string;
  readonly note?: string;
  readonly cells: readonly Cell[];
  readonly isSame: boolean;
}

/** What a cell says, before it is compared with its neighbours. */
interface Value {
  readonly text: string;
  /** An amount that can be compared with others; none for a share, or if the deductible comes first. */
  readonly amount?: number | undefined;
  /** The least that it may be otherwise. */
  readonly least?: number | undefined;
  readonly notes?: readonly string[];
}

type Read = (plan: PlanSummary) => Value;

/** Returns what plans cost and what members pay for care, by group. */
export function listRows(
  plans: readonly Compared[],
  year: Year | undefined,
): readonly (readonly [group: string, rows: readonly Row[]])[] {
  const toRow = (name: string, read: Read, note?: string): Row => {
    const values = plans.map(read);
    const texts = values.map(({ text, notes = [] }) => [text, ...notes].join('\n'));
    const isSame = plans.length > 1 && new Set(texts).size === 1;
    const lowest = Math.min(...values.map(({ amount, least }) => amount ?? least ?? -1));
    const cells = values.map(
      ({ text, amount, notes = [] }, index): Cell => ({
        text,
        notes,
        isLowest: !isSame && amount === lowest,
        change: toChange({ text, amount }, plans[index]?.earlier, read),
      }),
    );
    return { name, ...(note !== undefined && { note }), cells, isSame };
  };
  const money = (amount: number | undefined): Value => ({ text: toMoney(amount), amount });
  const family = (amount: number | undefined) => (amount === undefined ? [] : [`Family: ${toMoney(amount)}`]);
  const costs = [
    ...(year === undefined
      ? []
      : [
          toRow('Price a month', ({ premium }) =>
            premium === undefined ? { text: 'Not sold there' } : money(premium),
          ),
          toRow(
            'Typical year',
            (plan) => money(plan[year] === undefined ? undefined : Math.round(plan[year])),
            `with ${years[year]}`,
          ),
        ]),
    toRow('Deductible', ({ plan }) => {
      const { deductible, familyDeductible, drugDeductible } = plan?.planCostShares ?? {};
      const drugs = drugDeductible === undefined ? [] : [`Drugs: ${toMoney(drugDeductible)}`];
      return { ...money(deductible), notes: [...family(familyDeductible), ...drugs] };
    }),
    toRow(
      'Yearly limit',
      ({ plan }) => {
        const { outOfPocketLimit, familyOutOfPocketLimit } = plan?.planCostShares ?? {};
        return { ...money(outOfPocketLimit), notes: family(familyOutOfPocketLimit) };
      },
      'the most you pay for care',
    ),
  ];
  const about = [
    toRow('Insurer', ({ issuer = '–' }) => ({ text: issuer })),
    toRow('Type', ({ planType }) => ({ text: planType })),
    toRow('State', ({ state = '–' }) => ({ text: state })),
  ];
  // The same service has the same code in every plan, whatever its name.
  const keyOf = ({ code, name }: Service) => code ?? name;
  const outside = plans.map(({ plan }) => summariseOutside(plan));
  const isUniform = outside.every((value) => value !== undefined);
  const all = plans.flatMap(({ plan }) => (plan === undefined ? [] : listServices(plan)));
  const services = [...new Map(all.map((service) => [keyOf(service), service])).values()]
    .toSorted(byImportance)
    .map((service) => ({
      service,
      row: toRow(service.name, ({ plan }) => {
        const own = plan && listServices(plan).find((each) => keyOf(each) === keyOf(service));
        return own === undefined ? { text: 'Not mentioned' } : toValue(own, isUniform);
      }),
    }));
  const network = isUniform
    ? [toRow('Outside the network', ({ plan }) => summariseOutside(plan) ?? { text: '–' })]
    : [];
  const pick = (isFirst: boolean) =>
    services.filter(({ service }) => isImportant(service) === isFirst).map(({ row }) => row);
  return (
    [
      ['What it costs', costs],
      ['What you pay for care', pick(true)],
      ['Other care', [...pick(false), ...network]],
      ['About the plan', about],
    ] as const
  ).filter(([, rows]) => rows.length > 0);
}

/** Says what all care outside the network costs; undefined if prices differ. */
function summariseOutside(plan: PlanSummary['plan']): Value | undefined {
  const covered = plan === undefined ? [] : listServices(plan).filter((service) => service.covered);
  const { given = [], missing = [] } = Object.groupBy(covered, (service) =>
    findOutside(service) === undefined ? 'missing' : 'given',
  );
  const [text = 'No prices given', ...others] = new Set(
    given.map((service) => toPrice(findOutside(service) ?? {})),
  );
  if (others.length > 0) return undefined;
  return { text, notes: given.length === 0 ? [] : missing.map(({ name }) => `${name}: no price given`) };
}

function toValue(service: Service, isUniform: boolean): Value {
  const { covered, copay, coinsurance, deductibleApplies = 'no', limit } = service;
  const outside = findOutside(service);
  return {
    text: toPrice(service),
    ...(covered && !coinsurance && { [deductibleApplies === 'no' ? 'amount' : 'least']: copay }),
    notes: [
      ...(limit === undefined ? [] : [writeLimit(limit)]),
      ...(outside === undefined || isUniform ? [] : [`Outside the network: ${toPrice(outside)}`]),
    ],
  };
}

function toChange(now: Value, earlier: PlanSummary | undefined, read: Read): string | undefined {
  if (earlier === undefined) return undefined;
  const before = read(earlier);
  if (before.text === now.text) return undefined;
  if (now.amount === undefined || before.amount === undefined) return `${earlier.planYear}: ${before.text}`;
  const more = Number((now.amount - before.amount).toFixed(2));
  return `${more > 0 ? '+' : '−'}${toMoney(Math.abs(more))} since ${earlier.planYear}`;
}
