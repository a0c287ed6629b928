import { useState } from 'preact/hooks';
import exampleText from '../../../examples/census.csv' with { type: 'text' };
import type { Terms } from '../../plan-files/census/terms.ts';
import type { components } from '../../routes/generated/types.ts';
import { saveFile } from '../files/session.ts';
import { findPlaces } from '../finder/household-form.tsx';

type Place = components['schemas']['Place'];

const example = new File([exampleText], 'example-census.csv', { type: 'text/csv' });
const exampleZipCode = '77002';
const kinds = { 'small-group': 'Small-group plans', ichra: 'Individual coverage HRA (ICHRA)' } as const;

function findNextFirstOfMonth(): string {
  const today = new Date();
  return new Date(Date.UTC(today.getFullYear(), today.getMonth() + 1)).toISOString().slice(0, 10);
}

/** Asks for a census, and for what the employer offers. */
export function CensusForm(given: {
  readonly isBusy: boolean;
  readonly onSubmit: (file: File, findTerms: () => Promise<Terms>) => void;
}) {
  const [file, setFile] = useState<File>();
  const [kind, setKind] = useState<Terms['kind']>('small-group');
  const [choices, setChoices] = useState<readonly Place[]>([]);

  const [place, setPlace] = useState('');
  const tryExample = () => {
    setFile(example);
    setPlace(place || exampleZipCode);
  };

  async function findTerms(data: FormData): Promise<Terms> {
    const read = (name: string) => `${data.get(name) ?? ''}`.trim();
    const effectiveDate = read('effectiveDate');
    if (kind === 'ichra') return { kind, effectiveDate, allowance: Number(read('allowance')) };
    const places = await findPlaces(place.trim());
    const found = places.length === 1 ? places[0] : places.find(({ county }) => county === read('county'));
    if (places.length === 0)
      throw new Error(`We cannot find “${place}”. Enter a ZIP code, or a city and state.`);
    setChoices(places.length > 1 ? places : []);
    if (found === undefined)
      throw new Error('This place is in several counties. Choose the employer’s county.');
    const readShare = (name: string) => ({ [read(`${name}Unit`)]: Number(read(name)) });
    const { county, zipCode } = found;
    return {
      kind,
      effectiveDate,
      // For a ZIP code alone, the quote says whether it has assumed the county.
      ...((zipCode === undefined || places.length > 1) && { county }),
      ...(zipCode !== undefined && { zipCode }),
      contribution: { employee: readShare('employee'), dependents: readShare('dependents') },
    };
  }

  return (
    <form
      class="terms card part"
      aria-label="Census and offer"
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        setFile(event.dataTransfer?.files[0] ?? file);
      }}
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        if (file !== undefined) given.onSubmit(file, () => findTerms(data));
      }}
    >
      <div class="drop card row">
        {file === undefined ? (
          <span>A CSV file or workbook with a row for each employee and dependent</span>
        ) : (
          <b>{file.name}</b>
        )}
        <button class="link push" type="button" onClick={tryExample}>
          Use an example
        </button>
        <button class="link" type="button" onClick={() => saveFile(example, example.name)}>
          Save the example
        </button>
        <label class="button">
          Choose a census{' '}
          <input
            class="hide"
            type="file"
            accept=".xlsx,.csv,.tsv,.txt"
            required={file === undefined}
            onChange={({ currentTarget }) => {
              setFile(currentTarget.files?.[0] ?? file);
              // So that the same file can be chosen again, once it is corrected.
              currentTarget.value = '';
            }}
          />
        </label>
      </div>
      <fieldset class="row">
        <legend class="hide">What the employer offers</legend>
        {(['small-group', 'ichra'] as const).map((each) => (
          <label key={each} class="check">
            <input type="radio" name="kind" checked={kind === each} onChange={() => setKind(each)} />
            {kinds[each]}
          </label>
        ))}
      </fieldset>
      <div class="fields">
        <div class="field">
          <label for="effectiveDate">Effective date</label>
          <input
            id="effectiveDate"
            name="effectiveDate"
            type="date"
            required
            defaultValue={findNextFirstOfMonth()}
          />
        </div>
        {kind === 'ichra' ? (
          <div class="field" key="allowance">
            <label for="allowance">Monthly allowance ($)</label>
            <input id="allowance" name="allowance" type="number" min={0} max={100_000} step={0.01} required />
          </div>
        ) : (
          <>
            <div class="field">
              <label for="place">Employer’s ZIP code or city</label>
              <input
                id="place"
                name="place"
                required
                maxLength={200}
                value={place}
                onInput={({ currentTarget }) => {
                  setPlace(currentTarget.value);
                  setChoices([]);
                }}
              />
            </div>
            {choices.length > 0 && <CountyField choices={choices} />}
            <ShareField name="employee" label="Employer pays for employees" percent={50} />
            <ShareField name="dependents" label="Employer pays for dependents" percent={0} />
          </>
        )}
        <button type="submit" class="go" aria-disabled={given.isBusy}>
          {given.isBusy ? 'Quoting…' : 'Get quote'}
        </button>
      </div>
    </form>
  );
}

function CountyField({ choices }: { readonly choices: readonly Place[] }) {
  return (
    <div class="field">
      <label for="county">County</label>
      <select id="county" name="county" required>
        <option value="">Choose one</option>
        {choices.map(({ county, name }) => (
          <option key={county} value={county}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}

function ShareField(given: { readonly name: string; readonly label: string; readonly percent: number }) {
  const { name, label, percent } = given;
  const [unit, setUnit] = useState('percent');
  return (
    <div class="field">
      <label for={name}>{label}</label>
      <div class="amount">
        <input
          id={name}
          name={name}
          type="number"
          min={0}
          max={unit === 'percent' ? 100 : 100_000}
          step={0.01}
          required
          defaultValue={`${percent}`}
        />
        <select
          name={`${name}Unit`}
          aria-label={`Unit for ${name}`}
          onChange={({ currentTarget }) => setUnit(currentTarget.value)}
        >
          <option value="percent">%</option>
          <option value="amount">$ a month</option>
        </select>
      </div>
    </div>
  );
}
