/** Compiles the clauses on the names in a map. No schema knows their types, so the operand chooses the comparison. */
import type { Query } from '../../es/client.ts';
import {
  type EntryField,
  entriesPath,
  hasName,
  isDate,
  readNumber,
  type Scale,
  toEntryField,
} from '../../es/entries.ts';
import { anyOf } from '../../es/lists/clauses.ts';
import type { FieldValue } from '../../plan/document/tree.ts';
import { type Compilation, member } from './compilation.ts';
import { chooseScoreMode, inNested, renameFields } from './compiled-leaves.ts';
import { listFields } from './fields.ts';
import { type Clause, type LeafKind, readClause } from './kinds.ts';
import { compileExists, readBoost } from './leaves.ts';
import { resolvePath } from './resolve-path.ts';

/** A clause on a name, and its operand. */
interface Leaf {
  /** Its values or bounds. */
  readonly values: readonly FieldValue[];
  readonly boost: { readonly boost?: number };
  /** Whether it may match single words. With `.keyword`, it matches only whole texts. */
  readonly hasWords: boolean;
  /** Returns the compiled clause, for one field of the entries. */
  readonly on: (field: EntryField) => Query;
}

/** A query for entries, and the scale that their values need for it. */
interface Comparison {
  readonly query: Query;
  readonly scale?: Scale;
}

function compareExactly({ values, boost }: Leaf): Comparison {
  const { number, text } = Object.groupBy(values, (value) => (typeof value === 'number' ? 'number' : 'text'));
  const choices = [
    ...(number ? [{ terms: { [toEntryField('number')]: number } }] : []),
    ...(text ? [{ terms: { [toEntryField('text')]: text.map(String) } }] : []),
  ];
  return {
    query: { constant_score: { filter: anyOf(choices), ...boost } },
    ...(!text && { scale: 'number' }),
  };
}

/** Numbers, dates, and booleans have no words, so a text also matches as a whole. */
function compareWords(leaf: Leaf): Comparison {
  const whole = compareExactly(leaf);
  if (typeof leaf.values[0] !== 'string') return whole;
  return {
    query: leaf.hasWords ? { dis_max: { queries: [leaf.on('words'), whole.query] } } : leaf.on('text'),
  };
}

const comparePattern = ({ hasWords, on }: Leaf): Comparison => ({
  query: hasWords ? { dis_max: { queries: [on('words'), on('text')] } } : on('text'),
});

function compareRange({ values, on }: Leaf): Comparison | undefined {
  if (values.every((value) => readNumber(value) !== undefined))
    return { query: on('number'), scale: 'number' };
  return values.every(isDate) ? { query: on('date'), scale: 'date' } : undefined;
}

/** The schema allows no name of a map in the other kinds. */
type EntryKind = Exclude<LeafKind, 'multi_match' | 'ids' | 'parent_id' | 'match_all'>;

const comparisons: Record<EntryKind, (leaf: Leaf) => Comparison | undefined> = {
  match: compareWords,
  match_phrase: compareWords,
  term: (leaf) => (typeof leaf.values[0] === 'string' ? { query: leaf.on('text') } : compareExactly(leaf)),
  terms: compareExactly,
  range: compareRange,
  prefix: ({ on }) => ({ query: on('text') }),
  wildcard: comparePattern,
  fuzzy: comparePattern,
  exists: ({ boost }) => ({ query: { match_all: boost } }),
};

/**
 * Returns the query for the documents of a map's owners.
 *
 * @param compiled the clause, compiled as it is written
 * @param place whose relation is that of the owners
 */
export function compileEntryLeaf(
  compilation: Compilation,
  clause: Clause,
  compiled: Query,
  place: { readonly at: string; readonly relation: string },
): Query {
  const [written = ''] = listFields(clause);
  const { entry = '', type, isPart } = resolvePath(written);
  const { kind } = readClause(clause);
  const operand = readOperand(clause);
  const comparesNumbers =
    compilation.isPlanSearch && operand.values.some((value) => typeof value === 'number');
  // Only attributes are no parts. Their texts are in a field of their own, for which the clause is already compiled.
  if (!isPart && kind !== 'range' && !comparesNumbers) {
    compilation.entries.push({ ...place, entry });
    // Ignoring the case of an attribute's text would also ignore that of the name in front of it.
    const filter = [compileExists({ field: written })];
    return compilation.isPlanSearch && operand.ignoresCase
      ? { bool: { must: [compiled], filter } }
      : compiled;
  }
  // The schema has accepted the name in this kind.
  const comparison = comparisons[kind as EntryKind]({
    ...operand,
    hasWords: type === 'text',
    on: (field) => renameFields(compiled, () => toEntryField(field)),
  });
  if (comparison === undefined) {
    const detail = 'must have only numbers as bounds, or only dates in the form yyyy-MM-dd';
    compilation.fault(member(member(place.at, kind), written), detail);
    return { match_none: {} };
  }
  compilation.newestFields.add(written);
  compilation.entries.push({ ...place, entry, scale: comparison.scale });
  const named = { bool: { must: [comparison.query], filter: [hasName(entry)] } };
  const query = inNested(entriesPath, named, chooseScoreMode(named));
  // Beside numbers, a list may have texts.
  return !isPart && kind === 'terms' ? { constant_score: { filter: anyOf([query, compiled]) } } : query;
}

/** An operand is a value, a list of values, or an object with options. */
function readOperand(clause: Clause): Pick<Leaf, 'values' | 'boost'> & { readonly ignoresCase?: boolean } {
  const operand = clause.exists ?? Object.values(readClause(clause).options)[0];
  if (typeof operand !== 'object' || Array.isArray(operand)) return { values: [operand].flat(), boost: {} };
  const values = ['value', 'query', 'gt', 'gte', 'lt', 'lte'].flatMap((name) => operand[name] ?? []);
  return { values, boost: readBoost(operand), ignoresCase: operand.case_insensitive };
}
