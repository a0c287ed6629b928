/** Controls that narrow a list. Each one is a parameter of the address. */

import type { Name } from '../address/parameters.ts';
import { type Changes, type Query, toggle } from '../address/query.ts';
import { t } from '../language.ts';
import { navigate, toHref } from '../navigation/location.ts';
import { readAmount, toAmountAttributes } from './amount.ts';
import { Field } from './field.tsx';
import { showUnlessTyping } from './typed.ts';

type Counts = readonly { readonly value: string; readonly count: number }[];

const levels = ['Catastrophic', 'Bronze', 'Expanded Bronze', 'Silver', 'Gold', 'Platinum'];

/** Another filter or order starts at the first page. */
export const change = (changes: Changes) => navigate(toHref({ ...changes, cursor: '', page: '' }));

interface Control {
  readonly query: Query;
  readonly name: Name;
  /** Whether checking a value unchecks the others. */
  readonly isSingle?: boolean | undefined;
}

export function FilterCheckbox(
  props: Control & { readonly value: string; readonly text: string; readonly count?: number },
) {
  const { query, name, value, text, count } = props;
  const id = `${name}-${encodeURIComponent(value)}`;
  const kept = query.getAll(name).filter((each) => !props.isSingle || each === value);
  return (
    <li>
      <input
        type="checkbox"
        id={id}
        checked={query.has(name, value)}
        onChange={() => change({ [name]: toggle(kept, value) })}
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
            isSingle={props.isSingle}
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
        ref={showUnlessTyping(query.get(name))}
        onChange={({ currentTarget }) =>
          currentTarget.reportValidity() && change({ [name]: `${readAmount(currentTarget.value) ?? ''}` })
        }
      />
    </Field>
  );
}
