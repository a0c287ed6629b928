import exampleText from '../../../../examples/census.csv' with { type: 'text' };
import { toAmountAttributes } from '../../../../web/ui/amount.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { FilePicker } from '../spreadsheet/file-picker.tsx';
import { toSource } from '../spreadsheet/source.ts';
import type { Inputs, Share } from './entered.ts';
import type { Place } from './inputs.ts';

const example = new File([exampleText], 'example-census.csv', { type: 'text/csv' });
const exampleZipCode = '77002';
const percentRange = { type: 'number', min: 0, max: 100, step: 0.01 } as const;
const kinds = { 'small-group': 'Small-group plans', ichra: 'Individual coverage HRA (ICHRA)' } as const;

/** Asks for a census, and for what the employer offers. */
export function CensusForm(props: {
  readonly inputs: Inputs;
  /** The counties of the employer's place, if it has several. */
  readonly counties: readonly Place[];
  readonly isBusy: boolean;
  /** Then the next step is to print. */
  readonly isQuoted: boolean;
  readonly onChange: (changes: Partial<Inputs>) => void;
  readonly onSubmit: () => void;
}) {
  const { inputs, counties, onChange } = props;
  const bind = (name: 'effectiveDate' | 'allowance' | 'place' | 'county') => ({
    id: name,
    required: true,
    value: inputs[name],
    onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
      onChange({ [name]: currentTarget.value }),
  });
  return (
    <form
      class="terms employer-terms card part screen"
      aria-label="Census and offer"
      onSubmit={(event) => {
        event.preventDefault();
        props.onSubmit();
      }}
    >
      <FilePicker
        file={inputs.source?.file}
        label="Choose a census"
        hint="A CSV file or workbook with a row for each employee and dependent"
        example={example}
        onChoose={(file) =>
          onChange({
            source: toSource(file),
            ...(file === example && !inputs.place && { place: exampleZipCode }),
          })
        }
      />
      <fieldset class="row">
        <legend class="hide">What the employer offers</legend>
        {(['small-group', 'ichra'] as const).map((kind) => (
          <label key={kind} class="check">
            <input
              type="radio"
              name="kind"
              checked={inputs.kind === kind}
              onChange={() => onChange({ kind })}
            />
            {kinds[kind]}
          </label>
        ))}
      </fieldset>
      <div class="fields">
        <Field for="effectiveDate" label="Effective date">
          <input {...bind('effectiveDate')} type="date" />
        </Field>
        {inputs.kind === 'ichra' ? (
          <Field key="allowance" for="allowance" label="Monthly allowance ($)">
            <input {...bind('allowance')} {...toAmountAttributes()} />
          </Field>
        ) : (
          <>
            <Field for="place" label="Employer’s ZIP code or city">
              <input {...bind('place')} maxLength={200} />
            </Field>
            {counties.length > 0 && (
              <Field for="county" label="County">
                <select {...bind('county')}>
                  <option value="">Choose one</option>
                  {counties.map(({ county, name }) => (
                    <option key={county} value={county}>
                      {name}
                    </option>
                  ))}
                </select>
              </Field>
            )}
            <ShareField
              name="employee"
              label="Employer pays for employees"
              share={inputs.employee}
              onChange={(employee) => onChange({ employee })}
            />
            <ShareField
              name="dependents"
              label="Employer pays for dependents"
              share={inputs.dependents}
              onChange={(dependents) => onChange({ dependents })}
            />
          </>
        )}
        <button type="submit" class={props.isQuoted ? undefined : 'go'} aria-disabled={props.isBusy}>
          {props.isBusy ? 'Quoting…' : 'Get quote'}
        </button>
      </div>
    </form>
  );
}

function ShareField(props: {
  readonly name: string;
  readonly label: string;
  readonly share: Share;
  readonly onChange: (share: Share) => void;
}) {
  const { name, label, share, onChange } = props;
  return (
    <Field for={name} label={label}>
      <div class="amount">
        <input
          key={share.unit}
          id={name}
          {...(share.unit === 'percent' ? percentRange : toAmountAttributes())}
          required
          value={share.number}
          onInput={({ currentTarget }) => onChange({ ...share, number: currentTarget.value })}
        />
        <select
          aria-label={`Unit for ${name}`}
          value={share.unit}
          onChange={({ currentTarget }) => onChange({ ...share, unit: currentTarget.value })}
        >
          <option value="percent">%</option>
          <option value="amount">$ a month</option>
        </select>
      </div>
    </Field>
  );
}
