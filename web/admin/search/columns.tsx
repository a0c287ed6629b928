/** The columns of Plans that follow a plan's name. */

import type { ComponentChildren } from 'preact';
import { findServices, listServices, type Service } from '../../../src/plan/care/benefits.ts';
import { toMoney, toPrice } from '../../../src/plan/care/cost-sharing.ts';
import { nameIssuer } from '../../../src/plan/id.ts';
import { toMetal } from '../../../src/plan/kind.ts';
import { toShownValue } from '../../../src/plan/sync-label.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { Query } from '../../address/query.ts';
import type { PlanSummary } from '../../api.ts';
import { describeLevel } from '../../ui/levels.ts';
import { showAmount, toTime } from '../../ui/parts.tsx';
import type { Look } from '../console/field-looks.ts';
import { findLowestRate, toListedId, toShortTime, toWriteTime } from './figures.ts';
import type { Found } from './load.ts';
import { isStructureType, listShownFields, showValue } from './own-fields.ts';
import { hasService, nameService, readServiceCode, type SortKey } from './search.ts';

export interface Column {
  readonly title: string;
  readonly class?: string;
  readonly sortKey?: SortKey;
  /** Returns undefined if the plan has no such value. */
  readonly show: (item: PlanSummary, found: Found) => ComponentChildren;
}

const planColumns: readonly Column[] = [
  {
    title: 'ID',
    // A plan without a name has its ID in that place.
    show: (item, { items, hasVariantRows }) =>
      items.every(({ planName }) => planName === undefined) ? undefined : (
        <code class="soft" title={item.objectId}>
          {toListedId(item.plan ?? item, hasVariantRows)}
        </code>
      ),
  },
  { title: 'Year', class: 'soft', show: ({ planYear }) => planYear },
  { title: 'Insurer', class: 'words', show: (item) => nameIssuer(item.plan ?? item) },
  { title: 'Metal level', show: ({ metalLevel }) => metalLevel && <Level of={metalLevel} /> },
  { title: 'Type', class: 'words', show: ({ planType }) => planType },
  {
    title: 'Rate at 40',
    class: 'number',
    show({ plan }, { parameters, reading }) {
      const rate = findLowestRate(plan?.premiums, parameters.county ?? reading?.conditions.county);
      return rate === undefined ? undefined : showAmount(rate);
    },
  },
  {
    title: 'Deductible',
    class: 'number',
    sortKey: 'deductible',
    show: ({ plan }) => showDollars(plan?.planCostShares.deductible),
  },
  { title: 'Copay', class: 'number', show: ({ plan }) => showDollars(plan?.planCostShares.copay) },
  {
    title: 'Out-of-pocket max',
    class: 'number maximum',
    sortKey: 'outOfPocketLimit',
    show: ({ plan }) => showDollars(plan?.planCostShares.outOfPocketLimit),
  },
];

const timeColumn: Column = {
  title: 'Changed',
  class: 'number soft',
  show({ revision }) {
    const time = toWriteTime(revision);
    return <span title={toTime(time.toISOString())}>{toShortTime(time, new Date())}</span>;
  },
};

const toServiceColumn = (query: Query): Column => ({
  title: nameService(query),
  class: 'words',
  sortKey: 'serviceCopay',
  show: ({ plan }) => plan && <Prices services={selectServices(plan, query)} />,
});

const toFieldColumn = (name: string, type: string | undefined, look: Look | undefined): Column => ({
  title: look?.title ?? name,
  class: type === 'double' ? 'number' : 'words',
  ...(!isStructureType(type) && { sortKey: `custom.${name}` as const }),
  show({ plan }) {
    const { custom = {} } = plan ?? {};
    const text = Object.hasOwn(custom, name) ? showValue(toShownValue(name, custom[name]), look?.format) : '';
    return text === '' ? undefined : (
      <span class="own-value" title={text} translate={false}>
        {text}
      </span>
    );
  },
});

/**
 * Returns the chosen custom fields, and the columns in which a plan on this page has a value. In a search for a service,
 * its price takes the last.
 */
export function listColumns(found: Found): Column[] {
  const { items, query, catalog } = found;
  const own = listShownFields(query, catalog?.fields.keys() ?? []).map((name) =>
    toFieldColumn(name, catalog?.fields.get(name), catalog?.findLook(name)),
  );
  const filled = planColumns.filter(({ show }) => items.some((item) => show(item, found) !== undefined));
  return [...own, ...filled, hasService(query) ? toServiceColumn(query) : timeColumn];
}

const showDollars = (amount: number | undefined) => (amount === undefined ? undefined : toMoney(amount));

function Level({ of: metalLevel }: { readonly of: string }) {
  const color = ['bronze', 'gold', 'platinum'].find((metal) => metal === toMetal(metalLevel)) ?? '';
  return (
    <span class={`badge ${color}`} title={metalLevel}>
      {describeLevel({ metalLevel })}
    </span>
  );
}

function Prices({ services }: { readonly services: readonly Service[] }) {
  return (
    <>
      {services.map((service) => (
        <p key={service.id} title={service.name}>
          {services.length > 1 && <small>{service.name}: </small>}
          {toPrice(service)}
          {service.covered && service.deductibleApplies === 'no' && <small>, no deductible</small>}
        </p>
      ))}
    </>
  );
}

/** Returns the services whose prices somebody asks for. */
function selectServices(plan: Plan, query: Query): readonly Service[] {
  const code = readServiceCode(query);
  if (code === null) return findServices(plan, query.get('serviceName') ?? '').slice(0, 3);
  return listServices(plan).filter((service) => service.code === code || service.id === code);
}
