import { findColumn, parseCustomHeader } from '../../../../files/plans/catalog/columns.ts';
import { customTypeNames } from '../../../../files/plans/catalog/custom-cells.ts';
import { shares, type Target, terms } from '../../../../files/plans/catalog/meanings.ts';
import { toFieldName } from '../../../../files/plans/field-name.ts';
import { Menu, ownField, typeFromName } from './menu.tsx';
import { TextInput } from './text-input.tsx';

interface Props {
  readonly header: string;
  /** Names the controls for screen readers. */
  readonly subject: string;
  readonly target: Target;
  readonly onChange: (target: Target) => void;
}

const qualifierLabels = {
  'plan pays': 'The plan pays the %',
  coinsurance: 'The member pays the %',
  fractions: '0.25 is 25%, 25 is $25',
  'no deductible': 'No deductible',
  'after deductible': 'After deductible',
};

const isPrice = (name: string): boolean => findColumn(name)?.kind === 'price';

/** A menu, and what its choice reveals: a custom field's name and type, or how to read prices. */
export function TargetControls(props: Props) {
  const { header, subject, target, onChange } = props;
  const { half } = target;
  const custom = parseCustomHeader(target.name);
  const listedName = target.isFromName ? typeFromName : target.name;
  const setCustom = (name: string, type: string) => onChange({ name: `custom ${name} (${type})`, half });
  const choose = (name: string) => {
    if (name === ownField) setCustom(toFieldName(subject), 'text');
    else if (name === typeFromName) onChange({ name: 'planType', half, isFromName: true });
    else onChange(isPrice(name) && isPrice(target.name) ? { ...target, name } : { name, half });
  };
  return (
    <>
      <Menu label={`Read ${subject} as`} value={custom ? ownField : listedName} onChange={choose} />
      {custom && (
        <>
          <TextInput
            label={`Field name for ${subject}`}
            value={custom.name}
            onChange={(name) => setCustom(toAllowedName(name || header), custom.type)}
          />
          <select
            class="type"
            aria-label={`Type of ${subject}`}
            value={custom.type}
            onChange={({ currentTarget }) => setCustom(custom.name, currentTarget.value)}
          >
            {customTypeNames.map((type) => (
              <option key={type}>{type}</option>
            ))}
          </select>
        </>
      )}
      {isPrice(target.name) && <Qualifiers {...props} />}
    </>
  );
}

/** A valid name stays as it is typed, because stored plans may already have that field. */
const toAllowedName = (typed: string): string =>
  parseCustomHeader(`custom ${typed} (text)`)?.name ?? toFieldName(typed);

function Qualifiers({ subject, target, onChange }: Props) {
  const kinds = [
    { property: 'share', noun: 'Prices', choices: shares },
    { property: 'term', noun: 'Deductible', choices: terms },
  ] as const;
  return (
    <>
      {kinds.map(({ property, noun, choices }) => (
        <select
          key={property}
          aria-label={`${noun} in ${subject}`}
          value={target[property] ?? ''}
          onChange={({ currentTarget }) =>
            onChange({ ...target, [property]: currentTarget.value || undefined })
          }
        >
          <option value="">{noun} as written</option>
          {choices.map((choice) => (
            <option key={choice} value={choice}>
              {qualifierLabels[choice]}
            </option>
          ))}
        </select>
      ))}
    </>
  );
}
