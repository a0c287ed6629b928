import { useLayoutEffect, useState } from 'preact/hooks';
import { isCustomName } from '../../../src/plan/custom.ts';
import { type Query, toggle } from '../../address/query.ts';
import { useLoaded } from '../../api.ts';
import { Field } from '../../ui/field.tsx';
import { change } from '../../ui/filters.tsx';
import { Failure } from '../../ui/parts.tsx';
import { Dropdown } from '../console/dropdown.tsx';
import { type Look, showInFormat } from '../console/field-looks.ts';
import { type Catalog, loadValues, maxFieldValues } from './catalog.ts';
import {
  describeValue,
  isStructureType,
  listConditions,
  listShownFields,
  readBound,
  showValue,
  toggleField,
} from './own-fields.ts';

const inOrder = (texts: readonly string[]) =>
  [...new Set(texts)].sort(new Intl.Collator('en', { numeric: true }).compare);

/** The chip that chooses custom fields, and a filter for each chosen one. */
export function FieldFilters({ query, catalog }: { readonly query: Query; readonly catalog: Catalog }) {
  const shown = listShownFields(query, catalog.fields.keys());
  const names = inOrder([...catalog.fields.keys(), ...shown]);
  if (names.length === 0) return null;
  // A link's condition needs its filter, in which it can be removed.
  const hasFilter = (name: string) =>
    !isStructureType(catalog.fields.get(name)) || listConditions(query).some((each) => each.name === name);
  return (
    <div class="facets filters own-fields">
      <Dropdown label="Your fields" class="chip">
        <Checkboxes
          title="Your fields"
          values={names}
          chosen={shown}
          toName={(name) => catalog.findLook(name).title}
          onToggle={(name) => change(toggleField(query, shown, name))}
        />
        {catalog.hasMoreFields && (
          <>
            <small>These are the most used.</small>
            <TextBox
              id="another-field"
              label="Another field"
              read={(text) => (isCustomName(text) ? text : undefined)}
              hint="Enter a name such as starRating."
              onEnter={(name) => change({ field: [...shown, name] })}
            />
          </>
        )}
      </Dropdown>
      {shown.filter(hasFilter).map((name) => (
        <FieldFilter
          key={name}
          query={query}
          name={name}
          type={catalog.fields.get(name)}
          look={catalog.findLook(name)}
          // A field that only a link's condition has added would otherwise vanish with that condition.
          onChange={(custom) => change({ custom, field: shown })}
        />
      ))}
    </div>
  );
}

interface FilterProps {
  readonly query: Query;
  readonly name: string;
  /** Undefined if the field is not among the listed ones. */
  readonly type: string | undefined;
  readonly look: Look;
  /** Gets the conditions on all fields. */
  readonly onChange: (custom: readonly string[]) => void;
}

function FieldFilter(props: FilterProps) {
  const { query, name, type, look } = props;
  const [wasOpened, setOpened] = useState(false);
  const conditions = listConditions(query).filter((condition) => condition.name === name);
  const chosen = conditions.filter(({ sign }) => sign === ':').map(({ value }) => value);
  const hasBounds = (type !== 'text' && type !== 'boolean') || chosen.length < conditions.length;
  const summary = conditions
    .map((condition) => nameValue(describeValue(condition, look.format), type))
    .join(', ');
  const label = (
    <span class="first-value" translate={false}>
      {summary === '' ? look.title : `${look.title}: ${summary}`}
    </span>
  );
  return (
    <Dropdown label={label} class={summary === '' ? 'chip' : 'chip on'} onOpen={() => setOpened(true)}>
      {hasBounds && <Bound {...props} sign=">=" label="From" />}
      {hasBounds && <Bound {...props} sign="<=" label="Up to" />}
      {wasOpened && (type !== 'date' || chosen.length > 0) && <Values {...props} chosen={chosen} />}
    </Dropdown>
  );
}

const nameValue = (value: string, type: string | undefined) =>
  type === 'boolean' && ['true', 'false'].includes(value) ? showValue(value === 'true') : value;

function Bound(props: FilterProps & { readonly sign: '>=' | '<='; readonly label: string }) {
  const { query, name, type, look, sign, label, onChange } = props;
  const start = name + sign;
  const all = query.getAll('custom');
  const others = all.filter((text) => !text.startsWith(start));
  return (
    <TextBox
      id={`bound-${encodeURIComponent(start)}`}
      label={label}
      value={showInFormat(all.find((text) => text.startsWith(start))?.slice(start.length) ?? '', look.format)}
      read={(text) => readBound(text, type)}
      hint={type === 'date' ? 'Enter a date, such as 1/31/2027.' : 'Enter a number, such as 1,500.'}
      onEnter={(bound) => onChange(bound === '' ? others : [...others, start + bound])}
    />
  );
}

function Values({
  query,
  name,
  type,
  look,
  chosen,
  onChange,
}: FilterProps & { readonly chosen: readonly string[] }) {
  const loading = useLoaded((signal) => loadValues(`custom.${name}`, signal), name);
  const { values = [], hasMore } = loading.value ?? {};
  const all = inOrder([...values, ...chosen]);
  const onToggle = (value: string) => onChange(toggle(query.getAll('custom'), `${name}:${value}`));
  const toStored = (text: string) =>
    values.includes(text)
      ? text
      : (values.find((value) => value.toLowerCase() === text.toLowerCase()) ?? text);
  return (
    <>
      {type !== 'boolean' && (
        <TextBox
          id={`value-${name}`}
          label="Exact value"
          read={(text) =>
            type === 'double' && !/^-?[\d.]+$/.test(text) ? readBound(text, type) : toStored(text)
          }
          hint="Enter a number, such as 1,500."
          onEnter={(value) => chosen.includes(value) || onToggle(value)}
        />
      )}
      <Failure of={loading} />
      <Checkboxes
        title={look.title}
        values={type === 'double' ? all.toSorted((a, b) => Number(a) - Number(b)) : all}
        chosen={chosen}
        toName={(value) => nameValue(showInFormat(value, look.format), type)}
        onToggle={onToggle}
      />
      {loading.isOld && loading.error === undefined && <small>Loading…</small>}
      {hasMore && <small>These {maxFieldValues} have the most plans. Type any other above.</small>}
    </>
  );
}

function Checkboxes(props: {
  readonly title: string;
  readonly values: readonly string[];
  readonly chosen: readonly string[];
  readonly toName?: (value: string) => string;
  readonly onToggle: (value: string) => void;
}) {
  const { title, values, chosen, toName = String, onToggle } = props;
  return (
    <fieldset>
      <legend>{title}</legend>
      {values.map((value) => (
        <label key={value} class="check" translate={false}>
          <input type="checkbox" checked={chosen.includes(value)} onChange={() => onToggle(value)} />
          {toName(value)}
        </label>
      ))}
    </fieldset>
  );
}

/** Passes on its text with Enter, or when the focus leaves. What is being typed outlasts the arrival of a list. */
function TextBox(props: {
  readonly id: string;
  readonly label: string;
  readonly value?: string;
  /** Returns undefined if the text is not valid, which `hint` then explains. */
  readonly read: (text: string) => string | undefined;
  readonly hint: string;
  readonly onEnter: (value: string) => void;
}) {
  const { id, label, value = '', read, hint, onEnter } = props;
  const [draft, setDraft] = useState({ text: value, isInvalid: false });
  const reset = () => setDraft({ text: value, isInvalid: false });
  useLayoutEffect(reset, [value]);
  const enter = (text: string) => {
    const entered = text === '' ? '' : read(text);
    if (entered === undefined) return setDraft({ text, isInvalid: true });
    reset();
    if (entered !== value) onEnter(entered);
  };
  return (
    <Field for={id} label={label}>
      <input
        id={id}
        autocomplete="off"
        maxLength={1_000}
        value={draft.text}
        aria-invalid={draft.isInvalid}
        onInput={({ currentTarget }) => setDraft({ text: currentTarget.value, isInvalid: false })}
        onChange={({ currentTarget }) => enter(currentTarget.value.trim())}
      />
      {draft.isInvalid && <small role="alert">{hint}</small>}
    </Field>
  );
}
