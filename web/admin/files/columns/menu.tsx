/** The values of a plan that a column can be read as. */
import { ignore } from '../../../../files/columns/corrections.ts';
import { namedServices } from '../../../../src/plan/care/service-words.ts';

/** Stands for all custom fields, whose names and types have controls of their own. */
export const ownField = 'custom';

/** Stands for the plan type that a plan's name contains, as `Alder PPO 500` does. */
export const typeFromName = 'planType (from name)';

type Entry = readonly [name: string, label: string];

const amounts: readonly Entry[] = [
  ['deductible', 'Deductible'],
  ['familyDeductible', 'Family deductible'],
  ['drugDeductible', 'Drug deductible'],
  ['familyDrugDeductible', 'Family drug deductible'],
  ['outOfPocketLimit', 'Out-of-pocket maximum'],
  ['familyOutOfPocketLimit', 'Family out-of-pocket maximum'],
];

export const fieldLabels: ReadonlyMap<string, string> = new Map([
  ['plan', 'Key (part of the ID)'],
  ['planName', 'Plan name'],
  ['issuer', 'Insurer'],
  ['planType', 'Plan type'],
  [typeFromName, 'Plan type, from the name'],
  ['planYear', 'Plan year'],
  ['validFrom', 'Effective date'],
  ['validTo', 'End date'],
  ['state', 'State'],
  ['market', 'Market'],
  ['metalLevel', 'Metal level'],
  ['attribute hsaEligible', 'HSA-eligible'],
  ...amounts,
  ['familyDeductiblePerPerson', 'Family deductible per person'],
  ['familyDrugDeductiblePerPerson', 'Family drug deductible per person'],
  ['familyOutOfPocketLimitPerPerson', 'Family out-of-pocket maximum per person'],
  ['planCopay', 'The plan’s own copay'],
  ['document sbc', 'Link to the SBC'],
  ['document brochure', 'Link to the brochure'],
  ['document formulary', 'Link to the drug list'],
  ['document providerDirectory', 'Link to the provider directory'],
  ['objectId', 'Whole ID (objectId)'],
]);

const services = namedServices
  .map(({ code, name }): Entry => [`benefit ${code}`, name])
  .sort(([, a], [, b]) => a.localeCompare(b));

const groups: Readonly<Record<string, readonly Entry[]>> = {
  'Plan fields': [...fieldLabels],
  Services: services,
  'Out of network': [...amounts, ...services].map(([name, label]) => [
    `out-of-network ${name}`,
    `Out of network: ${label}`,
  ]),
};

const listed = new Set([
  ignore,
  ownField,
  ...Object.values(groups)
    .flat()
    .map(([name]) => name),
]);

function Groups() {
  return (
    <>
      {Object.entries(groups).map(([group, entries]) => (
        <optgroup key={group} label={group}>
          {entries.map(([name, label]) => (
            <option key={name} value={name}>
              {label}
            </option>
          ))}
        </optgroup>
      ))}
    </>
  );
}

/** Preact skips an element that is the same as before, so a correction does not render thousands of options again. */
const groupedOptions = <Groups />;

export function Menu(props: {
  readonly label: string;
  readonly value: string;
  readonly onChange: (name: string) => void;
}) {
  const { label, value, onChange } = props;
  return (
    <select aria-label={label} value={value} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
      <option value={ignore}>Not used</option>
      <option value={ownField}>Your own field (private)</option>
      {!listed.has(value) && <option value={value}>{value}</option>}
      {groupedOptions}
    </select>
  );
}
