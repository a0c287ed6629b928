import type { ComponentChildren } from 'preact';
import { maxCompared } from '../../../web/address/parameters.ts';
import { type Query, toggle } from '../../../web/address/query.ts';
import { listPlans, useLoaded } from '../../../web/api.ts';
import { t } from '../../../web/language.ts';
import { navigate, readQuery, toHref } from '../../../web/navigation/location.ts';
import { Link } from '../../../web/ui/parts.tsx';

/** Adds a plan to the comparison, or takes it out. */
export function CompareBox(props: {
  readonly query: Query;
  readonly id: string;
  readonly name: string;
  readonly children?: ComponentChildren;
}) {
  const ids = props.query.getAll('compare');
  const isChecked = ids.includes(props.id);
  return (
    <label class="check tick">
      <input
        type="checkbox"
        aria-label={`${t('Compare')} ${props.name}`}
        checked={isChecked}
        disabled={ids.length >= maxCompared && !isChecked}
        // Reads the current query, because a row keeps its old one while the next plans load.
        onChange={() => navigate(toHref({ compare: toggle(readQuery().getAll('compare'), props.id) }))}
      />
      {props.children}
    </label>
  );
}

/** Shown next to a checked box, so that keyboard users need not tab through the rest of the list. */
export function CompareLink({ query }: { readonly query: Query }) {
  const ids = query.getAll('compare');
  return <Link to={{ view: 'compare', plan: ids }}>{t('Compare these {count}', { count: ids.length })}</Link>;
}

/** The plans that were checked on any page. */
export function Compared({ query }: { readonly query: Query }) {
  const ids = query.getAll('compare');
  const names = useLoaded(async (signal) => {
    const items = ids.length === 0 ? [] : (await listPlans({ objectId: ids }, signal)).items;
    return new Map(items.map(({ objectId, planName }) => [objectId, planName]));
  }, ids.join(' '));
  if (ids.length === 0) return null;
  return (
    <section class="bar card row" aria-label={t('Plans to compare')}>
      <strong role="status">{t('{count} of {max} chosen', { count: ids.length, max: maxCompared })}</strong>
      <span class="row wide">
        {ids.map((id) => (
          <Link key={id} to={{ compare: toggle(ids, id) }} class="button chip">
            <span class="hide">{t('Remove')} </span>
            <span>{names.value?.get(id) ?? '…'}</span> <span aria-hidden="true">×</span>
          </Link>
        ))}
      </span>
      {ids.length === maxCompared && <small class="wide">{t('Remove one to add another')}</small>}
      {ids.length === 1 ? (
        <span class="push">{t('Choose one more')}</span>
      ) : (
        <Link to={{ view: 'compare', plan: ids }} class="button go push">
          {t('Compare')}
        </Link>
      )}
    </section>
  );
}
