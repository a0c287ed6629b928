import { findServices, listServices, type Service } from '../../../insurance/rules/care/benefits.ts';
import { toDollars, toPrice } from '../../../insurance/rules/care/cost-sharing.ts';
import { nameIssuer, splitVariant, toShownId } from '../../../src/plan/id.ts';
import { findKind, toMetal } from '../../../src/plan/kind.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { type Query, toggle } from '../../address/query.ts';
import type { PlanSummary } from '../../api.ts';
import { describeLevel } from '../../messages/levels.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { change } from '../../ui/filters.tsx';
import { toTime } from '../../ui/parts.tsx';
import { showAmount } from '../../ui/table.tsx';
import { toPlan } from '../console/open-plan.ts';
import { Scroller } from '../console/scroller.tsx';
import { findLowestRate, toShortTime, toWriteTime } from './figures.ts';
import type { Found } from './load.ts';
import { hasService, isRanked, readSort, readWords, type SortKey } from './search.ts';

/** The selection is in the address, so it outlasts other pages, filters, and a comparison. */
const select = (compare: readonly string[]) => navigate(toHref({ compare }), 'replaceState');

/** A page of plans. In a search for a service, its price takes the last column. */
export function PlanTable({ found, selected }: { readonly found: Found; readonly selected: string[] }) {
  const { query, items } = found;
  const ids = items.map(({ objectId }) => objectId);
  const others = selected.filter((id) => !ids.includes(id));
  const isAll = ids.every((id) => selected.includes(id));
  return (
    <Scroller label="Plans">
      <table class="plan-list">
        <thead>
          <tr>
            <th scope="col" class="select">
              <span class="hide">Select</span>
              <input
                type="checkbox"
                aria-label="Select all on this page"
                checked={isAll}
                indeterminate={!isAll && others.length < selected.length}
                onChange={() => select(isAll ? others : [...others, ...ids])}
              />
            </th>
            <SortHeading query={query} by="planName" title="Plan" />
            <th scope="col" class={found.hasVariantRows ? 'variant-id' : 'id'}>
              ID
            </th>
            <th scope="col" class="plan-year">
              Year
            </th>
            <th scope="col" class="insurer">
              Insurer
            </th>
            <th scope="col" class="level">
              Metal level
            </th>
            <th scope="col" class="number rate">
              Rate at 40
            </th>
            <SortHeading query={query} by="deductible" title="Deductible" class="number deductible" />
            <SortHeading
              query={query}
              by="outOfPocketLimit"
              title="Out-of-pocket max"
              class="number maximum"
            />
            {hasService(query) ? (
              <SortHeading
                query={query}
                by="serviceCopay"
                title={readWords(query) || 'Service'}
                class="service"
              />
            ) : (
              <th scope="col" class="number time">
                Changed
              </th>
            )}
          </tr>
        </thead>
        <tbody>
          {items.map((item) => (
            <Row key={item.objectId} item={item} found={found} selected={selected} />
          ))}
        </tbody>
      </table>
    </Scroller>
  );
}

function SortHeading(props: {
  readonly query: Query;
  readonly by: SortKey;
  readonly title: string;
  readonly class?: string;
}) {
  const { by, title } = props;
  const sort = isRanked(props.query) ? undefined : readSort(props.query);
  const order = sort === by ? 'ascending' : sort === `-${by}` ? 'descending' : undefined;
  return (
    <th scope="col" class={props.class} aria-sort={order}>
      <button type="button" class="link" onClick={() => change({ sort: sort === by ? `-${by}` : by })}>
        {title}
        {order && <span aria-hidden="true">{order === 'ascending' ? '↑' : '↓'}</span>}
      </button>
      <span class="paper">{title}</span>
    </th>
  );
}

function Row(props: { readonly item: PlanSummary; readonly found: Found; readonly selected: string[] }) {
  const { item, found, selected } = props;
  const { objectId, plan } = item;
  const name = item.planName ?? toShownId(objectId);
  const variant = plan && findKind(plan).variant;
  const hidesVariant = variant !== undefined && !found.hasVariantRows;
  const id = hidesVariant ? splitVariant(toShownId(objectId)).standardId : toShownId(objectId);
  const issuer = nameIssuer(plan ?? item);
  const county = found.parameters.county ?? found.reading?.conditions.county;
  const isMixed = found.items.some(({ _org }) => _org !== item._org);
  return (
    <tr>
      <td>
        <input
          type="checkbox"
          aria-label={`Select ${name}`}
          checked={selected.includes(objectId)}
          onChange={() => select(toggle(selected, objectId))}
        />
      </td>
      <th scope="row">
        {isMixed && <small>{item._org} </small>}
        <a href={toHref(toPlan(objectId))} translate={false}>
          {name}
        </a>
      </th>
      <td title={objectId}>
        <code class="soft">{id}</code>
      </td>
      <td class="soft">{item.planYear ?? '–'}</td>
      <td title={issuer}>{issuer ?? '–'}</td>
      <td>
        <Level of={item.metalLevel} />
      </td>
      <td class="number">{showAmount(findLowestRate(plan?.premiums, county))}</td>
      <td class="number">{showDollars(plan?.planCostShares.deductible)}</td>
      <td class="number">{showDollars(plan?.planCostShares.outOfPocketLimit)}</td>
      {hasService(found.query) ? <Prices plan={plan} query={found.query} /> : <Changed item={item} />}
    </tr>
  );
}

const showDollars = (amount: number | undefined) => (amount === undefined ? '–' : toDollars(amount));

function Level({ of: metalLevel }: { readonly of: string | undefined }) {
  if (metalLevel === undefined) return <>–</>;
  const color = ['bronze', 'gold', 'platinum'].find((metal) => metal === toMetal(metalLevel)) ?? '';
  return (
    <span class={`badge ${color}`} title={metalLevel}>
      {describeLevel({ metalLevel })}
    </span>
  );
}

function Changed({ item }: { readonly item: PlanSummary }) {
  const time = toWriteTime(item.revision);
  return (
    <td class="number soft" title={toTime(time.toISOString())}>
      {toShortTime(time, new Date())}
    </td>
  );
}

function Prices({ plan, query }: { readonly plan: Plan | undefined; readonly query: Query }) {
  const services = plan === undefined ? [] : selectServices(plan, query);
  return (
    <td class="prices">
      {services.map((service) => (
        <p key={service.id} title={service.name}>
          {services.length > 1 && <small>{service.name}: </small>}
          {toPrice(service)}
          {service.covered && service.deductibleApplies === 'no' && <small>, no deductible</small>}
        </p>
      ))}
    </td>
  );
}

/** Returns the services whose prices somebody asks for. */
function selectServices(plan: Plan, query: Query): readonly Service[] {
  const code = query.get('service');
  if (code === null) return findServices(plan, query.get('serviceName') ?? '').slice(0, 3);
  return listServices(plan).filter((service) => service.code === code || service.id === code);
}
