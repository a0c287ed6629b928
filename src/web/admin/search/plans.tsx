import { findServices, listServices, type Service } from '../../../plan/care/benefits.ts';
import { toDollars, toPrice } from '../../../plan/care/cost-sharing.ts';
import { toShownId } from '../../../plan/id.ts';
import { findKind } from '../../../plan/kind.ts';
import type { Plan } from '../../../plan/types.ts';
import type { Changes, Query } from '../../address/query.ts';
import type { PlanSummary } from '../../api.ts';
import { mayHave } from '../../session.ts';
import { CompareBox } from '../../ui/compared.tsx';
import { Link, Metal } from '../../ui/parts.tsx';
import { hasService, readWords } from './search.ts';

/** Users who can write open a plan in the sheet. */
export const toPlan = (plan: string): Changes => ({ view: mayHave('plans:write') ? 'sheet' : '', plan });

export const NewPlanLink = () =>
  mayHave('plans:write') ? (
    <Link class="button chip" to={{ view: 'sheet' }}>
      New plan
    </Link>
  ) : null;

/** A page of the search of all plans. */
export function Plans(props: {
  /** The query that produced `items`. */
  readonly shown: Query;
  readonly query: Query;
  readonly items: readonly PlanSummary[];
}) {
  const { shown, query, items } = props;
  const isMixed = new Set(items.map(({ _org }) => _org)).size > 1;
  const service = nameService(shown);
  return (
    <div class="card">
      <table class="plans" aria-labelledby="count">
        <thead>
          <tr>
            <th scope="col" class="tick">
              <span class="hide">Compare</span>
            </th>
            <th scope="col">Plan</th>
            <th scope="col">Deductible</th>
            <th scope="col">Out-of-pocket maximum</th>
            {service !== undefined && <th scope="col">{service}</th>}
          </tr>
        </thead>
        <tbody>
          {items.map((item) => {
            const { objectId, planName = objectId, plan } = item;
            const kind = plan && findKind(plan);
            const about = [
              toShownId(objectId),
              item.issuer,
              item.planType,
              kind?.market === 'small-group' && 'Small group',
              item.state,
              item.planYear,
              isMixed && item._org,
            ];
            return (
              <tr key={objectId}>
                <td class="tick">
                  <CompareBox query={query} id={objectId} name={planName} />
                </td>
                <th scope="row">
                  <Link to={toPlan(objectId)}>{planName}</Link>
                  <span class="about row">
                    <Metal level={item.metalLevel} variant={kind?.variant} />
                    <small>{about.filter(Boolean).join(' · ')}</small>
                  </span>
                </th>
                <td data-label="Deductible">{toDollars(plan?.planCostShares.deductible)}</td>
                <td data-label="Out-of-pocket maximum">{toDollars(plan?.planCostShares.outOfPocketLimit)}</td>
                {service !== undefined && (
                  <td data-label={service}>
                    {plan !== undefined &&
                      selectServices(plan, shown).map((each) => <ServicePrice key={each.id} of={each} />)}
                  </td>
                )}
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
}

/** Returns the title of the column for a service; undefined if the search names none. */
export const nameService = (query: Query): string | undefined =>
  hasService(query) ? readWords(query) || 'Service' : undefined;

/** Returns the services whose prices somebody asks for. */
export function selectServices(plan: Plan, query: Query): readonly Service[] {
  const code = query.get('service');
  if (code === null) return findServices(plan, query.get('serviceName') ?? '').slice(0, 3);
  return listServices(plan).filter((service) => service.code === code || service.id === code);
}

function ServicePrice({ of: service }: { readonly of: Service }) {
  return (
    <p title={service.name}>
      {toPrice(service)}
      {service.covered && service.deductibleApplies === 'no' && <small>Deductible does not apply</small>}
    </p>
  );
}
