import { useLayoutEffect, useState } from 'preact/hooks';
import { byImportance } from '../../../src/plan/care/benefits.ts';
import { findNamedServices } from '../../../src/plan/care/service-words.ts';
import type { Changes, Query } from '../../address/query.ts';
import { client, listPlans, take, toReason, useLoaded } from '../../api.ts';
import { navigate, toHref } from '../../navigation/location.ts';
import { Link } from '../../ui/parts.tsx';
import type { Catalog } from './catalog.ts';
import { readWords } from './search.ts';

/** Returns suggestions for a text: services, the important ones first, and plans. */
export async function findMeant(prefix: string, signal?: AbortSignal) {
  const query = { prefix, include: ['meant' as const] };
  const options = { params: { query }, ...(signal && { signal }) };
  const { services = [], planNames = [] } = await take(client.GET('/v1/suggestions', options));
  const isUnknown = services.length + planNames.length === 0;
  const meant: typeof services = isUnknown ? findNamedServices(prefix) : services.toSorted(byImportance);
  return { services: meant, planNames };
}

export type MeantService = Awaited<ReturnType<typeof findMeant>>['services'][number];

/** Returns the parameters that select a service. */
export const selectService = ({ code, name }: MeantService): Changes => ({
  q: name,
  benefit: '',
  service: code ?? '',
  serviceName: code === undefined ? name : '',
  cursor: '',
});

const noService: Changes = { service: '', serviceName: '', typed: '', cursor: '' };
/** People type faster than they read suggestions. */
const pauseMs = 200;
const label = 'Search by plan, ID, insurer, or service';

/** The search box. Enter searches, and emptying it shows all plans again. */
export function SearchForm({
  query,
  catalog,
}: {
  readonly query: Query;
  readonly catalog?: Promise<Catalog>;
}) {
  const known = readWords(query);
  const [draft, setDraft] = useState(known);
  const [failure, setFailure] = useState('');
  useLayoutEffect(() => setDraft(known), [known]);
  const text = draft.trim();
  const suggested = useLoaded(async (signal) => {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    if (text.length < 2 || text === known || signal.aborted) return [];
    const { services, planNames } = await findMeant(text, signal);
    return [...services.map(({ name }) => name), ...planNames];
  }, text);
  const submit = async () => {
    if (text !== known) navigate(toHref(await findMeaning(text, await catalog)));
  };
  return (
    <search>
      <form
        onSubmit={(event) => {
          event.preventDefault();
          submit().then(
            () => setFailure(''),
            (error) => setFailure(toReason(error)),
          );
        }}
      >
        <input
          aria-label={label}
          type="search"
          list="meant"
          maxLength={200}
          placeholder={label}
          autocomplete="off"
          value={draft}
          onInput={({ currentTarget: { value } }) => {
            setDraft(value);
            if (value === '' && known !== '') navigate(toHref({ ...noService, q: '' }));
          }}
        />
        <datalist id="meant">
          {suggested.value?.map((option) => (
            <option key={option} value={option} />
          ))}
        </datalist>
        {failure !== '' && <p role="alert">{failure}</p>}
      </form>
    </search>
  );
}

/** Returns the parameters for a text: those of a service if one is meant, or else of plans. */
async function findMeaning(text: string, catalog: Catalog | undefined): Promise<Changes> {
  if (text === '') return { ...noService, q: '' };
  const [service] = (await findMeant(text)).services;
  if (service === undefined) return { ...noService, q: text };
  // A word that the company has written itself must be found. A search for the text still finds services by their names.
  if (catalog?.fields.size && (await findsMoreInFields(text))) return { ...noService, q: text };
  return { ...selectService(service), typed: service.name.toLowerCase() === text.toLowerCase() ? '' : text };
}

async function findsMoreInFields(q: string): Promise<boolean> {
  const count = async (customWords: string) =>
    (await listPlans({ q, customWords, limit: 1, include: ['total'] })).total;
  const [withFields, without] = await Promise.all([count('true'), count('false')]);
  return withFields !== without;
}

/** Says which service a misspelled or abbreviated text was matched to, and offers the alternatives. */
export function Interpretation({ query }: { readonly query: Query }) {
  const typed = query.get('typed') ?? '';
  const meant = useLoaded(async (signal) => (typed === '' ? undefined : findMeant(typed, signal)), typed);
  if (typed === '') return null;
  const others = meant.value?.services.filter(({ name }) => name !== query.get('q')).slice(0, 3) ?? [];
  return (
    <p class="remark">
      We read “{typed}” as <b>{query.get('q')}</b>. Not what you meant?{' '}
      {others.map((service) => (
        <>
          <Link to={selectService(service)}>{service.name}</Link>,{' '}
        </>
      ))}
      <Link to={{ q: typed, service: '', serviceName: '', typed: '', cursor: '' }}>
        plans named “{typed}”
      </Link>
    </p>
  );
}
