import { type Changes, type Query, toQuery } from '../../address/query.ts';
import { listPlans, useLoaded } from '../../api.ts';
import { Link, Metal } from '../../ui/parts.tsx';
import { openSheet } from '../../ui/sheet.tsx';
import { findMeant, selectService } from './form.tsx';
import { NewPlanLink, toPlan } from './plans.tsx';
import { type Filter, readSearch, readWords } from './search.ts';

interface Way {
  readonly name: string;
  readonly text: string;
  readonly without: Changes;
}

/** Says which filters cause an empty result, and how many plans there are without them. */
export function Empty(props: {
  readonly query: Query;
  readonly filters: readonly Filter[];
  readonly place: string;
  /** The names of parameters that match no plan even alone. */
  readonly unmatched: readonly string[];
}) {
  const { query, filters, place, unmatched } = props;
  const words = readWords(query);
  const search = (['service', 'serviceName', 'q'] as const).find((name) => query.has(name)) ?? 'q';
  const single: readonly Way[] = [
    ...filters,
    ...(words === ''
      ? []
      : [{ name: search, text: words, without: { q: '', service: '', serviceName: '', typed: '' } }]),
    ...(place === '' ? [] : [{ name: 'county', text: place, without: { county: '', zipCode: '' } }]),
  ];
  const hopeless = single.filter(({ name }) => unmatched.includes(name));
  const together = {
    name: '',
    text: hopeless.map(({ text }) => text).join(' and '),
    // Clears all values of a group of checkboxes.
    without: Object.assign(
      {},
      ...hopeless.map(({ name, without }) => ({ ...without, [name]: '' })),
    ) as Changes,
  };
  const ways = hopeless.length > 1 ? [together] : single;
  const found = useLoaded(async (signal) => {
    const tried = ways.map(async (way) => {
      const other = toQuery({ ...way.without, cursor: '' }, query);
      const request = { ...readSearch(other), include: ['total' as const, 'meant' as const], limit: 3 };
      const { items, total = 0 } = await listPlans(request, signal);
      return { ...way, items, total };
    });
    return (await Promise.all(tried)).filter(({ total }) => total > 0);
  }, `${query}`);
  const isText = !query.has('service') && !query.has('serviceName');
  const meant = useLoaded(
    async (signal) => (isText && words !== '' ? await findMeant(words, signal) : undefined),
    `${isText} ${words}`,
  );
  const [first] = found.value ?? [];
  const isUnknownText = isText && unmatched.includes('q');
  return (
    <div class="card empty">
      <h1 id="count" aria-live="polite">
        {isUnknownText ? `No service or plan matches “${words}”` : 'No plans match'}
      </h1>
      {isText && words !== '' && (
        <p class="soft">
          For a drug, check the plan’s drug list (formulary). For a doctor or hospital, check its provider
          directory.
        </p>
      )}
      <p class="row head">
        {found.value?.map(({ text, without, total }, index) => (
          <Link key={text} to={{ ...without, cursor: '' }} class={index === 0 ? 'button go' : 'button'}>
            Remove “{text}” <small>{total}</small>
          </Link>
        ))}
        <button class="phone" type="button" onClick={() => openSheet('filters')}>
          Filters
        </button>
        <a href="#list=all">Clear filters</a>
        <NewPlanLink />
      </p>
      {meant.value !== undefined && meant.value.planNames.length + meant.value.services.length > 0 && (
        <p>
          Did you mean{' '}
          {[
            ...meant.value.services.map((service) => ({ name: service.name, to: selectService(service) })),
            ...meant.value.planNames.map((name) => ({ name, to: { q: name } })),
          ]
            .slice(0, 4)
            .map(({ name, to }, index) => (
              <>
                {index > 0 && ', '}
                <Link to={to}>{name}</Link>
              </>
            ))}
          ?
        </p>
      )}
      {first !== undefined && (
        <>
          <h2>Without “{first.text}”</h2>
          <ul class="ways">
            {first.items.map(({ objectId, planName = objectId, metalLevel, issuer, state }) => (
              <li key={objectId}>
                <span>
                  <Link to={toPlan(objectId)}>{planName}</Link> <Metal level={metalLevel} />
                  <small>{[issuer, state].filter(Boolean).join(', ')}</small>
                </span>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
