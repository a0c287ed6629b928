import { groupBy } from '../../lib/group-by.ts';
import type { Quote } from '../../plan/types.ts';
import { useLoaded } from '../api.ts';
import { navigate, toHref } from '../location.ts';
import { toShownId } from '../parts.tsx';
import { postQuote, toRequest } from './quotes.ts';

/** Asks for the plan that a shopper has now, if the plans of the year before are stored. */
export function CurrentPlan({ query, quote }: { readonly query: URLSearchParams; readonly quote: Quote }) {
  const { county, planYear } = quote;
  const request = { ...toRequest(query), county, planYear, limit: 0, include: ['previousPlans' as const] };
  const found = useLoaded(
    (signal) => postQuote(request, signal),
    JSON.stringify([county, planYear, request.coverage, request.market]),
  );
  const plans = (found.value?.previousPlans ?? [])
    .map(({ objectId, planName, issuer = 'Other' }) => {
      // Names are often alike; the id is on the renewal notice.
      const id = toShownId(objectId);
      return { objectId, issuer, label: planName === undefined ? id : `${planName} (${id})` };
    })
    .sort((a, b) => a.issuer.localeCompare(b.issuer) || a.label.localeCompare(b.label));
  if (found.isOld || plans.length === 0) return null;
  return (
    <p class="current row">
      <label for="currentPlan">
        <b>Renewing?</b> Your {planYear - 1} plan
      </label>
      <select
        id="currentPlan"
        value={query.get('currentPlan') ?? ''}
        onChange={({ currentTarget }) => navigate(toHref({ currentPlan: currentTarget.value }))}
      >
        <option value="">None selected</option>
        {[...groupBy(plans, ({ issuer }) => issuer)].map(([issuer, own]) => (
          <optgroup key={issuer} label={issuer}>
            {own.map(({ objectId, label }) => (
              <option key={objectId} value={objectId}>
                {label}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </p>
  );
}
