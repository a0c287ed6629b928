import { findServices, listServices, type Service } from '../plan/benefits.ts';
import { toDollars, toMoney, toPrice } from '../plan/cost-sharing.ts';
import type { Plan } from '../plan/types.ts';
import { listPlans, type PlanSummary, useLoaded } from './api.ts';
import { findCheapest, readAges } from './household.ts';
import { navigate, toHref } from './location.ts';
import { Link, Metal } from './parts.tsx';
import { hasService, readSort, readWords, readYear, toggle, years } from './search.ts';

const maxCompared = 4;

/** A page of plans, each with what it costs. */
export function Plans(given: {
  readonly query: URLSearchParams;
  /** The ids of the plans that were ticked. */
  readonly compared: readonly string[];
  readonly items: readonly PlanSummary[];
  /** Whether these are all plans of the list. */
  readonly isWhole: boolean;
}) {
  const { query, compared, items } = given;
  const [ages, year] = [readAges(query), readYear(query)];
  const place = query.has('county');
  const isOneYear = query.getAll('planYear').length === 1;
  const isMixed = new Set(items.map(({ _org }) => _org)).size > 1;
  const last = hasService(query) ? readWords(query) : 'Yearly limit';
  /** Marks the lowest value of all plans, if that is certain. */
  const mark = (item: PlanSummary, sort: string, read: (item: PlanSummary) => number | undefined) => {
    const isFirst = readSort(query) === sort && !query.has('cursor');
    const isCertain = items.length > 1 && (given.isWhole || isFirst);
    const lowest = Math.min(...items.flatMap((each) => read(each) ?? []));
    return isCertain && read(item) === lowest && <small class="best">lowest</small>;
  };
  return (
    <div class="card">
      <table class="plans" aria-labelledby="count">
        <thead>
          <tr>
            <th scope="col" class="tick">
              <span class="hide">Compare</span>
            </th>
            <th scope="col">Plan</th>
            <th scope="col">
              Price a month<small>before tax credits</small>
            </th>
            {place && (
              <th scope="col">
                Typical year<small>with {years[year]}</small>
              </th>
            )}
            <th scope="col">Deductible</th>
            <th scope="col">{last}</th>
          </tr>
        </thead>
        <tbody>
          {items.map((item) => {
            const { objectId, planName = objectId, premium, plan } = item;
            const isTicked = compared.includes(objectId);
            const cheapest = plan && ages.length === 1 ? findCheapest(plan, ages[0] ?? 0) : undefined;
            return (
              <tr key={objectId}>
                <td class="tick">
                  <input
                    type="checkbox"
                    aria-label={`Compare ${planName}`}
                    checked={isTicked}
                    disabled={compared.length >= maxCompared && !isTicked}
                    onChange={() => navigate(toHref({ compare: toggle(compared, objectId) }))}
                  />
                </td>
                <th scope="row">
                  <Link to={{ plan: objectId }}>{planName}</Link>
                  <span class="about row">
                    <Metal level={item.metalLevel} />
                    <small>
                      {[
                        item.issuer,
                        item.planType,
                        !place && item.state,
                        !isOneYear && item.planYear,
                        isMixed && item._org,
                      ]
                        .filter(Boolean)
                        .join(', ')}
                    </small>
                  </span>
                </th>
                <td class="month">
                  {premium !== undefined ? (
                    <>
                      {toMoney(premium)} <small class="phone">a month</small>
                    </>
                  ) : place || cheapest === undefined ? (
                    <small>{ages.length === 1 ? 'No price yet' : 'Enter your county'}</small>
                  ) : (
                    <>
                      <small>from</small> {toMoney(cheapest)} <small class="phone">a month</small>
                    </>
                  )}{' '}
                  {mark(item, 'premium', (each) => each.premium)}
                </td>
                {place && (
                  <td data-label="Typical year">
                    {toDollars(item[year])}
                    {mark(item, 'year', (each) => each[year])}
                  </td>
                )}
                <td data-label="Deductible">
                  {toMoney(plan?.planCostShares.deductible)}
                  {mark(item, 'deductible', (each) => each.plan?.planCostShares.deductible)}
                  {ages.length > 1 && <small>family: {toMoney(plan?.planCostShares.familyDeductible)}</small>}
                </td>
                <td data-label={last}>
                  {plan !== undefined &&
                    (hasService(query)
                      ? selectServices(plan, query).map((service) => (
                          <ServicePrice key={service.id} of={service} />
                        ))
                      : toMoney(plan.planCostShares.outOfPocketLimit))}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

/** Returns the services whose prices somebody asks for. */
function selectServices(plan: Plan, query: URLSearchParams): readonly Service[] {
  const code = query.get('service');
  if (code === null) return findServices(plan, query.get('serviceName') ?? '').slice(0, 3);
  return listServices(plan).filter((service) => service.code === code || service.id === code);
}

function ServicePrice({ of: service }: { readonly of: Service }) {
  const { copay, deductibleApplies, covered } = service;
  return (
    <span title={service.name}>
      {toPrice(service)}
      {covered && copay !== undefined && deductibleApplies === 'no' && <small>from the first day</small>}
      {covered && deductibleApplies === 'first' && <small>full price until then</small>}
    </span>
  );
}

/** The plans that were ticked on any page. */
export function Compared({ ids }: { readonly ids: readonly string[] }) {
  const names = useLoaded(async (signal) => {
    const { items } = await listPlans({ objectId: [...ids] }, signal);
    return new Map(items.map(({ objectId, planName }) => [objectId, planName]));
  }, ids.join(' '));
  return (
    <section class="bar card row" aria-label="Plans to compare">
      <strong role="status">
        {ids.length} of {maxCompared} chosen
      </strong>
      <span class="row wide">
        {ids.map((id) => (
          <Link key={id} to={{ compare: toggle(ids, id) }} class="button chip">
            <span class="hide">Remove </span>
            {names.value?.get(id) ?? '…'} <span aria-hidden="true">×</span>
          </Link>
        ))}
      </span>
      {ids.length === maxCompared && <small class="wide">Remove one to add another</small>}
      {ids.length === 1 ? (
        <span class="push">Choose one more</span>
      ) : (
        <Link to={{ view: 'compare', plan: ids }} class="button go push">
          Compare
        </Link>
      )}
    </section>
  );
}
