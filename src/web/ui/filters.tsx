/** Controls that narrow or sort a list. Each one is a parameter of the address. */

import type { ComponentChildren } from 'preact';
import type { Name } from '../address/parameters.ts';
import { type Changes, type Query, toggle } from '../address/query.ts';
import { t } from '../messages/language.ts';
import { navigate, toHref } from '../navigation/location.ts';
import { useCurrent } from '../use-current.ts';
import { readAmount, toAmountAttributes } from './amount.ts';
import { Field } from './field.tsx';
import { Sheet } from './sheet.tsx';

type Counts = readonly { readonly value: string; readonly count: number }[];

const levels = ['Catastrophic', 'Bronze', 'Expanded Bronze', 'Silver', 'Gold', 'Platinum'];

const change = (changes: Changes) => navigate(toHref({ ...changes, cursor: '', page: '' }));

/** As in the style sheets. */
const phone = matchMedia('(max-width: 60rem)');

/** Beside the list; on a phone, a sheet that opens above it. */
export function FilterSheet(props: { readonly count: string; readonly children: ComponentChildren }) {
  const isPhone = useCurrent(() => phone.matches, phone);
  return isPhone ? (
    <Sheet id="filters" label="Filters" done={`Show ${props.count}`}>
      {props.children}
    </Sheet>
  ) : (
    <section class="filters" aria-label="Filters">
      {props.children}
    </section>
  );
}

interface Control {
  readonly query: Query;
  readonly name: Name;
}

export function FilterCheckbox(
  props: Control & { readonly value: string; readonly text: string; readonly count?: number },
) {
  const { query, name, value, text, count } = props;
  const id = `${name}-${encodeURIComponent(value)}`;
  return (
    <li>
      <input
        type="checkbox"
        id={id}
        checked={query.has(name, value)}
        onChange={() => change({ [name]: toggle(query.getAll(name), value) })}
      />
      <label for={id}>
        {text} {count !== undefined && <small>{count.toLocaleString('en-US')}</small>}
      </label>
    </li>
  );
}

/** The values of a facet, and chosen ones that no plan has, so that they can be unchecked. */
export function Choices(
  props: Control & {
    readonly title: string;
    readonly counts: Counts | undefined;
    /** How to call the values. */
    readonly toName?: (value: string) => string;
  },
) {
  const { query, name, counts = [], toName = String } = props;
  const missing = query.getAll(name).filter((value) => counts.every((each) => each.value !== value));
  // Not sorted by count, which would move a box when it is checked.
  const values = [...counts, ...missing.map((value) => ({ value, count: 0 }))].toSorted(
    (a, b) => levels.indexOf(a.value) - levels.indexOf(b.value) || a.value.localeCompare(b.value),
  );
  if (values.length === 0) return null;
  return (
    <fieldset>
      <legend>{props.title}</legend>
      <ul>
        {values.map(({ value, count }) => (
          <FilterCheckbox
            key={value}
            query={query}
            name={name}
            value={value}
            text={toName(value)}
            count={count}
          />
        ))}
      </ul>
    </fieldset>
  );
}

export function Amount({ query, name, text }: Control & { readonly text: string }) {
  return (
    <Field for={name} label={text}>
      <input
        id={name}
        {...toAmountAttributes()}
        placeholder={t('Any')}
        value={query.get(name) ?? ''}
        onChange={({ currentTarget }) =>
          currentTarget.reportValidity() && change({ [name]: `${readAmount(currentTarget.value) ?? ''}` })
        }
      />
    </Field>
  );
}

export function SortBy(props: { readonly sorts: Readonly<Record<string, string>>; readonly value: string }) {
  return (
    <span class="row push">
      <label for="sort" class="wide">
        {t('Sort by')}
      </label>
      <select
        id="sort"
        aria-label={t('Sort by')}
        value={props.value}
        onChange={({ currentTarget }) => change({ sort: currentTarget.value })}
      >
        {Object.entries(props.sorts).map(([name, text]) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
    </span>
  );
}
