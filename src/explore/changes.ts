import { type Price, toMoney, toPrice } from '../plan/cost-sharing.ts';
import { escapeStep } from '../plan/tree.ts';
import type { Plan } from '../plan/types.ts';
import type { ValueChange } from './api.ts';

/** A change as people would say it: `Primary care visit: $30 → $33`. */
export interface Line {
  readonly name: string;
  readonly from?: string;
  readonly to?: string;
}

const names: Readonly<Record<string, string>> = {
  outOfPocketLimit: 'Yearly limit',
  familyOutOfPocketLimit: 'Yearly limit of a family',
  diabetesCost: 'Typical year with diabetes',
  planName: 'Name',
  issuer: 'Insurer',
};
/** A service or one of its network tiers, of which several members say together what people pay. */
const priced =
  /^\/(benefits\/([^/]+)(?:\/otherTiers\/([^/]+))?)(?:\/(?:covered|copay|coinsurance|per|deductibleApplies|text))?$/;

/**
 * Says what revisions have changed.
 *
 * @param plan the plan after the first of them
 * @param revisions the changes of each, the newest first
 */
export function describeRevisions(plan: Plan, revisions: readonly (readonly ValueChange[])[]): Line[][] {
  const services = new Map(
    (plan.benefits ?? []).map((each) => [escapeStep(each.code ?? each.objectId), each] as const),
  );
  /** The prices by their paths, each as it was after the revision that is being described. */
  const prices = new Map<string, Price | undefined>(
    [...services].flatMap(([key, service]) => [
      [`benefits/${key}`, service] as const,
      ...(service.otherTiers ?? []).map(
        (tier) => [`benefits/${key}/otherTiers/${escapeStep(tier.tier)}`, tier] as const,
      ),
    ]),
  );
  const toLine = (change: ValueChange): Line => {
    const [, list, key = '', ...rest] = change.path.split('/');
    const steps = list === 'benefits' ? rest.filter((step) => step !== 'otherTiers') : [];
    return {
      name:
        steps.length > 0
          ? [services.get(key)?.name ?? toWords(key), ...steps.map(toWords)].join(', ')
          : toWords(change.path.split('/').at(-1) ?? ''),
      ...(change.from !== undefined && { from: toText(change.path, change.from) }),
      to: change.to === undefined ? 'removed' : toText(change.path, change.to),
    };
  };
  return revisions.map((changes) => {
    const groups = Map.groupBy(changes, ({ path }) =>
      path.startsWith('/premiums/') ? 'premiums' : (priced.exec(path)?.[1] ?? path),
    );
    return [...groups].flatMap(([group, found]): Line[] => {
      if (group === 'premiums') return found.flatMap(toRateLines);
      const [first] = found;
      const [, , key, tier] = priced.exec(first?.path ?? '') ?? [];
      if (first === undefined || key === undefined) return found.map(toLine);
      const isWhole = first.path === `/${group}`;
      const read = (side: 'from' | 'to') =>
        (isWhole
          ? first[side]
          : {
              ...prices.get(group),
              ...Object.fromEntries(found.map((change) => [change.path.split('/').at(-1), change[side]])),
            }) as (Price & { readonly name?: string }) | undefined;
      const [before, after] = [read('from'), read('to')];
      prices.set(group, before);
      const name = services.get(key)?.name ?? before?.name ?? after?.name ?? toWords(key);
      const line = {
        name: tier === undefined ? name : `${name}, ${toWords(tier).toLowerCase()}`,
        ...(before !== undefined && { from: toPrice(before) }),
        to: after === undefined ? 'removed' : toPrice(after),
      };
      return line.from === line.to ? found.map(toLine) : [line];
    });
  });
}

const rateLabels: Readonly<Record<string, string>> = { prices: 'age', tobaccoPrices: 'tobacco rate at age' };

/** Names each changed rate with both amounts, so that a typo is seen: `Rating area 10, age 40: $650.63 → $65.06`. */
function toRateLines({ path, from, to }: ValueChange): Line[] {
  const [, , area = '', ...steps] = path.split('/');
  const isGroup = (value: unknown) => typeof value === 'object' && value !== null && !Array.isArray(value);
  const name = [
    `Rating area ${area.replace(' ', ' from ')}`,
    steps.map((step) => rateLabels[step] ?? toWords(step).toLowerCase()).join(' '),
  ]
    .filter(Boolean)
    .join(', ');
  // A whole rating area, or a list of its rates, was added or removed.
  if (isGroup(from)) return [{ name, to: 'removed' }];
  if (isGroup(to)) {
    return Object.entries(to as object)
      .filter(([key]) => key !== 'ratingArea')
      .flatMap(([key, value]) => toRateLines({ path: `${path}/${key}`, to: value }));
  }
  const isRate = /prices$/i.test(steps[0] ?? '');
  const show = (value: unknown) => (isRate ? toMoney(Number(value)) : [value].flat().join(', '));
  return [
    { name, ...(from !== undefined && { from: show(from) }), to: to === undefined ? 'removed' : show(to) },
  ];
}

/** `familyDeductible` is shown as `Family deductible`. */
function toWords(step: string): string {
  const name = step.replaceAll('~1', '/').replaceAll('~0', '~');
  const words = name
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll('-', ' ')
    .toLowerCase();
  return names[name] ?? words.charAt(0).toUpperCase() + words.slice(1);
}

function toText(path: string, value: unknown): string {
  if (typeof value === 'number' && /(copay|deductible|limit|cost)$/i.test(path)) return toMoney(value);
  return typeof value === 'object' ? '…' : `${value}`;
}
