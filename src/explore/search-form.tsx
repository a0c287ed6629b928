import { useEffect, useState } from 'preact/hooks';
import { byImportance } from '../plan/benefits.ts';
import { client, take, toReason, useLoaded } from './api.ts';
import { findCounties, loadCounties, useHousehold } from './household.ts';
import { navigate, type Query, toHref } from './location.ts';
import { readWords } from './search.ts';

/** Returns what somebody may mean: services, the important ones first, and plans. */
export async function findMeant(prefix: string, signal?: AbortSignal) {
  const query = { prefix, include: ['meant' as const] };
  const options = { params: { query }, ...(signal && { signal }) };
  const { services = [], planNames = [] } = await take(client.GET('/v1/suggestions', options));
  return { services: services.toSorted(byImportance), planNames };
}

export type MeantService = Awaited<ReturnType<typeof findMeant>>['services'][number];

/** Returns the parameters that select a service. */
export const selectService = ({ code, name }: MeantService): Query => ({
  q: name,
  service: code ?? '',
  serviceName: code === undefined ? name : '',
  cursor: '',
});

const noService: Query = { service: '', serviceName: '', typed: '', cursor: '' };
const maxOptions = 20;
/** People type faster than they read suggestions. */
const pauseMs = 200;

/** Asks for a service, a plan or an insurer, and for who wants the plan, and where. */
export function SearchForm(given: { readonly query: URLSearchParams; readonly needsZipCode: boolean }) {
  const { query, needsZipCode } = given;
  const [text, setText] = useState('');
  const [place, setPlace] = useState('');
  const [failure, setFailure] = useState('');
  const known = readWords(query);
  const suggested = useLoaded(async (signal) => {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    if (text.trim().length < 2 || signal.aborted) return [];
    const { services, planNames } = await findMeant(text.trim(), signal);
    return [...services.map(({ name }) => name), ...planNames];
  }, text);
  const counties = useLoaded(async () => {
    if (place === '') return [];
    const found = findCounties(await loadCounties(), place).slice(0, maxOptions);
    return found.map(([, name]) => name);
  }, place);
  const submit = async (form: HTMLFormElement) => {
    const data = new FormData(form);
    const read = (name: string) => `${data.get(name) ?? ''}`.trim();
    const county = await findCounty(form, read('county'));
    if (county === undefined) return;
    const ages = read('ages').match(/\d+/g) ?? [];
    const household = { county, age: ages, zipCode: county === query.get('county') ? read('zipCode') : '' };
    const words = read('q');
    const meant = words === known ? {} : await findMeaning(words);
    navigate(toHref({ ...household, ...meant, cursor: '', ...(county !== '' && { state: '' }) }));
  };
  return (
    <search>
      <form
        class="search card"
        onSubmit={(event) => {
          event.preventDefault();
          submit(event.currentTarget).then(
            () => setFailure(''),
            (error) => setFailure(toReason(error)),
          );
        }}
      >
        <Field
          name={'q'}
          label={'Service, plan or insurer'}
          value={known}
          options={suggested.value}
          onType={setText}
          attributes={{ type: 'search', maxLength: 200, placeholder: 'Primary care visit' }}
        />
        <Field
          name={'county'}
          label={'County'}
          value={useHousehold(query).place}
          options={counties.value}
          onType={setPlace}
          attributes={{ placeholder: 'Harris County, TX' }}
        />
        {needsZipCode && (
          <Field
            name={'zipCode'}
            label={'ZIP code'}
            value={query.get('zipCode') ?? ''}
            attributes={{ inputMode: 'numeric', pattern: '[0-9]{5}', title: 'Five digits' }}
          />
        )}
        <Field
          name={'ages'}
          label={'Ages'}
          value={query.getAll('age').join(', ')}
          attributes={{
            placeholder: '40',
            pattern: ' *(1[01]|[1-9])?[0-9]( *[, ] *(1[01]|[1-9])?[0-9]){0,9} *',
            title: 'For a family, type every age: 40, 38, 9',
          }}
        />
        <button type="submit" class="go">
          Find
        </button>
        {failure !== '' && <p role="alert">{failure}</p>}
      </form>
    </search>
  );
}

interface FieldProps {
  readonly name: string;
  readonly label: string;
  readonly value: string;
  readonly options?: readonly string[] | undefined;
  readonly onType?: (text: string) => void;
  /** Those of the element. */
  readonly attributes: Readonly<Record<string, string | number>>;
}

/** A field that has the value of the address until somebody types. */
function Field({ name, label, value, options = [], onType, attributes }: FieldProps) {
  const [draft, setDraft] = useState(value);
  useEffect(() => setDraft(value), [value]);
  return (
    <div class="field">
      <label for={name}>{label}</label>
      <input
        {...{ ...attributes, id: name, name, value: draft, autocomplete: 'off' }}
        list={onType && `${name}-options`}
        onInput={({ currentTarget }) => {
          currentTarget.setCustomValidity('');
          setDraft(currentTarget.value);
          onType?.(currentTarget.value);
        }}
      />
      {onType && (
        <datalist id={`${name}-options`}>
          {options.map((option) => (
            <option key={option} value={option} />
          ))}
        </datalist>
      )}
    </div>
  );
}

/** Returns the code of the county that somebody has typed, '' for none, or undefined after asking again. */
async function findCounty(form: HTMLFormElement, text: string): Promise<string | undefined> {
  if (text === '') return '';
  const found = findCounties(await loadCounties(), text);
  if (found.length === 1) return found[0]?.[0];
  const input = form.elements.namedItem('county') as HTMLInputElement;
  const names = found.slice(0, 4).map(([, name]) => name);
  input.setCustomValidity(
    found.length === 0
      ? 'Type the name of a county, such as Harris County, TX.'
      : `Which one? ${names.join('; ')} …`,
  );
  input.reportValidity();
  return undefined;
}

/** Returns the parameters for a text: those of a service if one is meant, or else of plans. */
async function findMeaning(text: string): Promise<Query> {
  if (text === '') return { ...noService, q: '' };
  const [service] = (await findMeant(text)).services;
  if (service === undefined) return { ...noService, q: text };
  return { ...selectService(service), typed: service.name.toLowerCase() === text.toLowerCase() ? '' : text };
}
