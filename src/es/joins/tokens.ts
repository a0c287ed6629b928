/**
 * A join visits every matching child, so its cost grows with the catalog. To spare most joins, a plan's document lists
 * the values of all its objects as tokens:
 *
 *     benefit                         it has a benefit
 *     benefit::copay:c03e             some benefit has a copay of 30
 *     benefit:specialist:copay:c03e   a benefit with the code `specialist` has a copay of 30
 *
 * During an upgrade, two versions write to one index. So a change of this format needs a field with a new name.
 */
import type { FieldValue, IndexedNode } from '../../plan/document/tree.ts';
import { properties } from '../generated/mapping.ts';

export const tokensMapping = {
  // The tokens are one text, which is faster to index than a list of keywords. The text stays in `_source`, where the
  // audit compares it. If the mapping excluded it, Elasticsearch would filter every document and store it twice, which
  // costs 50% more.
  joinTokens: { type: 'text', analyzer: 'whitespace', index_options: 'docs', norms: false },
  // This field is only a flag, which is either 1 or absent. It is mapped as a date because Elasticsearch drops a date
  // range, and any clause that requires it, on a shard where no document has the field.
  repeatsCode: { type: 'date' },
} as const;

/** The field that usually tells a plan's objects of one relation apart. */
export const codeField = 'code';

/** The objects that a token is about: those of a relation, or only those among them that have a code. */
export interface Subject {
  readonly relation: string;
  readonly code?: FieldValue;
}

const valueTypes: Readonly<Record<string, string>> = {
  double: 'number',
  integer: 'number',
  long: 'number',
  boolean: 'boolean',
  keyword: 'string',
};

/** The fields that have tokens, each with the `typeof` of its values. */
export const copiedFields: ReadonlyMap<string, string> = new Map(
  Object.entries(properties).flatMap(([field, { type }]) => {
    const valueType = valueTypes[type];
    const isIdentifying = ['_org', 'objectId', 'objectType'].includes(field);
    return valueType === undefined || isIdentifying ? [] : [[field, valueType] as const];
  }),
);

/** Returns what all tokens of a field begin with. */
export const toPrefix = ({ relation, code }: Subject, field: string): string =>
  `${relation}:${code === undefined ? '' : encode(code)}:${field}:`;

export const toToken = (subject: Subject, field: string, value: FieldValue): string =>
  toPrefix(subject, field) + encode(value);

/** Returns the token which says that a plan has an object of this relation, and with this code if one is given. */
export const toPresenceToken = ({ relation, code }: Subject): string =>
  code === undefined ? relation : toToken({ relation }, codeField, code);

/**
 * Returns a plan's tokens, and whether two of its objects of one relation have the same code.
 *
 * @param nodes a plan and its objects as they are indexed, so that tokens and documents leave out the same values
 */
export function listTokens(nodes: readonly IndexedNode[]): { tokens: string[]; repeatsCode: boolean } {
  const tokens = new Set<string>();
  let repeatsCode = false;
  for (const { relation, parentId, fields } of nodes) {
    tokens.add(toPresenceToken({ relation }));
    if (parentId === undefined) continue;
    const code = fields[codeField];
    repeatsCode ||= code !== undefined && tokens.has(toPresenceToken({ relation, code }));
    for (const [field, value] of Object.entries(fields)) {
      if (!copiedFields.has(field)) continue;
      tokens.add(toToken({ relation }, field, value));
      if (code !== undefined && field !== codeField) tokens.add(toToken({ relation, code }, field, value));
    }
  }
  return { tokens: [...tokens], repeatsCode };
}

function encode(value: FieldValue): string {
  if (typeof value === 'number') return toSortable(value);
  const text = String(value);
  // A long or unusual text is replaced by its hash, because the analyzer splits at spaces and after 255 characters, and
  // because colons separate the parts of a token.
  return /^[\w-]{1,64}$/.test(text) ? text : `#${Bun.SHA256.hash(text, 'base64url')}`;
}

const bits = Buffer.alloc(8);

/** Returns a number's bits in hexadecimal, changed so that the texts sort like the numbers. */
export function toSortable(value: number): string {
  // The sign bit is set for zero and above. Below zero, all bits are inverted, so that larger magnitudes come first.
  bits.writeDoubleBE(-Math.abs(value));
  if (value < 0) bits.writeBigInt64BE(~bits.readBigInt64BE());
  return bits.toString('hex').replace(/0{1,15}$/, '');
}
