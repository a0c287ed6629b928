import type { ComponentChildren } from 'preact';
import { listPlans, useLoaded } from '../api.ts';
import { navigate, toHref } from '../location.ts';
import { Link } from '../parts.tsx';
import { toggle } from '../search/search.ts';

export const maxCompared = 4;

/** Adds a plan to the comparison, or takes it out. */
export function CompareBox(given: {
  readonly query: URLSearchParams;
  readonly id: string;
  readonly name: string;
  readonly children?: ComponentChildren;
}) {
  const ids = given.query.getAll('compare');
  const isChecked = ids.includes(given.id);
  return (
    <label class="check tick">
      <input
        type="checkbox"
        aria-label={`Compare ${given.name}`}
        checked={isChecked}
        disabled={ids.length >= maxCompared && !isChecked}
        onChange={() => navigate(toHref({ compare: toggle(ids, given.id) }))}
      />
      {given.children}
    </label>
  );
}

/** The plans that were checked on any page. */
export function Compared({ query }: { readonly query: URLSearchParams }) {
  const ids = query.getAll('compare');
  const names = useLoaded(async (signal) => {
    const items = ids.length === 0 ? [] : (await listPlans({ objectId: ids }, signal)).items;
    return new Map(items.map(({ objectId, planName }) => [objectId, planName]));
  }, ids.join(' '));
  if (ids.length === 0) return null;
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
