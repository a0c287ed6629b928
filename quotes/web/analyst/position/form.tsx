import { states } from '../../../../src/plan/states.ts';
import type { Name } from '../../../../web/address/parameters.ts';
import type { Changes, Query } from '../../../../web/address/query.ts';
import { navigate, toHref } from '../../../../web/navigation/location.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { toStateName } from '../../../../web/ui/state-name.ts';
import { showUnlessTyping } from '../../../../web/ui/typed.ts';
import { allLevels, type Choice, choosePlanYear, markets, type Options } from './choice.ts';
import { metalLevels } from './rows.ts';

const change = (changes: Changes) => navigate(toHref({ ...changes, page: '' }));

type Entries = readonly (readonly [value: string, text: string])[];

const toEntries = (values: readonly (string | number)[]): Entries =>
  values.map((value) => [`${value}`, `${value}`]);

/** Each control is a parameter of the address. */
export function PositionForm(props: {
  readonly query: Query;
  readonly choice: Choice;
  readonly options: Options;
  readonly insurers: readonly string[];
}) {
  const { query, choice, options } = props;
  const stateCodes = new Set([...options.storedStates.toSorted(), ...Object.keys(states)]);
  const insurers = [...new Set(props.insurers)].sort((a, b) => a.localeCompare(b));
  return (
    <section class="choose card" aria-label="Choices">
      <Select
        name="state"
        label="State"
        value={choice.state ?? options.state}
        entries={[...stateCodes].map((code) => [code, toStateName(code)])}
        resets={{ county: '', insurer: '', whatIfIssuer: '', whatIfPercent: '' }}
      />
      <Select
        name="planYear"
        label="Year"
        value={`${choosePlanYear(choice, options)}`}
        entries={toEntries(options.planYears)}
        resets={{ whatIfIssuer: '', whatIfPercent: '' }}
      />
      <Select name="market" label="Market" value={choice.market} entries={Object.entries(markets)} />
      <Field for="age" label="Age">
        <input
          id="age"
          type="number"
          required
          min={0}
          max={120}
          ref={showUnlessTyping(choice.age)}
          onChange={({ currentTarget }) =>
            currentTarget.reportValidity() && change({ age: currentTarget.value })
          }
        />
      </Field>
      <Select
        name="metal"
        label="Metal level"
        value={choice.metal}
        entries={[...toEntries(metalLevels), [allLevels, 'All levels']]}
      />
      <Select
        name="insurer"
        label="Insurer"
        value={query.get('insurer') ?? ''}
        entries={[['', 'All insurers'], ...toEntries(insurers)]}
      />
      <Select
        name="county"
        label="County"
        value={choice.county}
        entries={[['', 'All counties'], ...options.counties]}
      />
      <Select
        name="exchange"
        label="Sold"
        value={choice.hasOffExchange ? 'any' : ''}
        entries={[
          ['', 'On-exchange'],
          ['any', 'On- or off-exchange'],
        ]}
      />
    </section>
  );
}

function Select(props: {
  readonly name: Name;
  readonly label: string;
  readonly value: string;
  readonly entries: Entries;
  /** The parameters to clear when this one changes. */
  readonly resets?: Changes;
}) {
  const { name, label, value, entries, resets } = props;
  // A link may have a value that is not among the options.
  const all = entries.some(([each]) => each === value) ? entries : [...entries, ...toEntries([value])];
  return (
    <Field for={name} label={label}>
      <select
        id={name}
        value={value}
        onChange={({ currentTarget }) => change({ ...resets, [name]: currentTarget.value })}
      >
        {all.map(([each, text]) => (
          <option key={each} value={each}>
            {text}
          </option>
        ))}
      </select>
    </Field>
  );
}
