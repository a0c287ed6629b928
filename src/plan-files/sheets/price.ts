import { equal, type JsonObject } from '../../json/value.ts';
import type { components } from '../../routes/generated/types.ts';
import { readNumber, saysNothing, writeNumber } from './cells.ts';
import type { Notation } from './notation.ts';

/** The members of a benefit, or of one of its tiers, that say what a member pays. */
export type Price = Pick<
  components['schemas']['BenefitTier'],
  'copay' | 'coinsurance' | 'per' | 'deductibleApplies' | 'text'
>;

interface Part {
  readonly name: 'copay' | 'coinsurance';
  readonly amount: number;
  readonly deductible: NonNullable<Price['deductibleApplies']>;
  readonly per?: Price['per'];
}

const deductibles = { '': 'no', after: 'first', with: 'also', before: 'also' } as const;
const strictness = ['no', 'also', 'first'] as const;

const form = new RegExp(
  [
    /^(?:no charge|free|included|\$?\s*(\d[^a-z$%/]*?))\s*(%?)(?: (?:copay|coinsurance))?/,
    /(?:(?: per | a | each | ?\/ ?)(day|stay|visit|prescription))?(?: (after|with|before) (?:the )?deductible)?$/,
  ]
    .map(({ source }) => source)
    .join(''),
  'i',
);

/**
 * Reads `$40.00`, `$250.00 Copay per Day after deductible`, `25.00% Coinsurance after deductible`, `No Charge` or
 * `$30/visit`. A plain number means dollars or a share, as its column says.
 */
function readPart(text: string, column: Part['name'], notation: Notation | undefined): Part | undefined {
  const match = form.exec(text);
  if (match === null) return undefined;
  const [, number, percent, per, relation = ''] = match;
  const given = number === undefined ? 0 : readNumber(number, notation);
  if (given === undefined) return undefined;
  // CMS has a column for each. In a table of one's own, one column may have both.
  if (percent === '%' && column === 'copay' && notation === undefined) return undefined;
  const name = percent === '%' ? 'coinsurance' : text.startsWith('$') ? 'copay' : column;
  // Without rounding, 7 % is 0.07000000000000001.
  const amount = percent === '%' ? Number((given / 100).toFixed(8)) : given;
  if (name === 'coinsurance' && amount > 1) return undefined;
  // The form has only these words.
  return {
    name,
    amount,
    deductible: deductibles[relation.toLowerCase() as keyof typeof deductibles],
    ...(per !== undefined && { per: per.toLowerCase() as NonNullable<Price['per']> }),
  };
}

/**
 * Returns the price that the two cells of a tier state; undefined if they state none. A zero next to a real amount is
 * left out: sources fill the column that does not matter with `$0.00`, and a search for a low copay would find a high
 * coinsurance. If a cell is unreadable, calls `unreadable` and returns only the text.
 */
export function readPrice(
  copay: string,
  coinsurance: string,
  unreadable: (cell: 'copay' | 'coinsurance') => void,
  notation?: (cell: 'copay' | 'coinsurance') => Notation,
): Price | undefined {
  const cells = [['copay', copay] as const, ['coinsurance', coinsurance] as const].filter(
    ([, text]) => !saysNothing(text),
  );
  if (cells.length === 0) return undefined;
  if (cells.every(([, cell]) => cell.toLowerCase() === notCovered.toLowerCase())) return { text: notCovered };
  const text = [...new Set(cells.map(([, cell]) => cell))].join('; ');
  const known = cells.flatMap(([column, cell]) => {
    const part = readPart(cell, column, notation?.(column));
    if (part === undefined) unreadable(column);
    return part ?? [];
  });
  if (known.length < cells.length) return { text };
  const real = known.filter(({ amount }) => amount > 0);
  if (real.length > 1 && real[0]?.name === real[1]?.name) {
    // Both are a copay, or both a coinsurance.
    unreadable('coinsurance');
    return { text };
  }
  const deductibleApplies = strictness.findLast((each) =>
    known.some(({ deductible }) => deductible === each),
  );
  const per = known.find((part) => part.per !== undefined)?.per;
  return {
    ...(real.length === 0
      ? { copay: 0 }
      : Object.fromEntries(real.map(({ name, amount }) => [name, amount]))),
    ...(per !== undefined && { per }),
    ...(deductibleApplies !== undefined && { deductibleApplies }),
    text,
  };
}

/** What a cell says instead of a price, also that of a network without coverage. */
export const notCovered = 'Not covered';

const relations = { no: '', first: ' after deductible', also: ' with deductible' } as const;

/**
 * Returns the two cells of a tier that state this price: its own text if that still says the same, otherwise as CMS
 * writes them.
 */
export function writePrice(price: Price): readonly [copay: string, coinsurance: string] {
  const { copay, coinsurance, per, deductibleApplies = 'no', text = '' } = price;
  const parts = text.split('; ');
  const divisions = parts.map(
    (_, at) => [parts.slice(0, at).join('; '), parts.slice(at).join('; ')] as const,
  );
  const own = [[text, ''] as const, ...divisions].find((cells) => {
    const read = readPrice(...cells, () => {});
    return read !== undefined && equal(read as JsonObject, price as JsonObject);
  });
  if (own !== undefined) return own;
  const relation = relations[deductibleApplies];
  const unit = per === undefined ? '' : ` per ${per.charAt(0).toUpperCase()}${per.slice(1)}`;
  // Only the copay can have a unit, or count towards the deductible. A zero states these for a coinsurance.
  const hasCopay = copay !== undefined || unit !== '' || deductibleApplies === 'also';
  const words = `${unit}${relation}`;
  // Without rounding, 0.07 is 7.000000000000001 %.
  const percent = Number(((coinsurance ?? 0) * 100).toFixed(6));
  return [
    hasCopay ? `$${writeDecimals(copay ?? 0)}${words && ` Copay${words}`}` : '',
    coinsurance === undefined
      ? ''
      : `${writeDecimals(percent)}%${deductibleApplies === 'first' ? ` Coinsurance${relation}` : ''}`,
  ];
}

function writeDecimals(number: number): string {
  const text = number.toFixed(2);
  return Number(text) === number ? text : writeNumber(number);
}
