/** Calculates the scores of searches by paths, by loops over the plans. */
import { listInside, matches, readPath } from './plain-search.ts';

const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);
const listScoring = ({ must = [], should = [] }) => [must, should].flat();

/** Returns a clause's kind, its fields, and its options. */
function read(query) {
  const [[kind, clause]] = Object.entries(query);
  if (['bool', 'nested', 'exists', 'multi_match'].includes(kind))
    return { kind, fields: clause.fields ?? [clause.field], options: clause };
  const [[field, given]] = Object.entries(clause);
  return { kind, fields: [field], options: typeof given === 'object' ? given : { query: given } };
}

/** Whether a query has words or a boost. Otherwise, a `nested` around it has the score 1. */
function hasScores(query) {
  const { kind, options } = read(query);
  if (options.boost !== undefined || kind.includes('match')) return true;
  return kind === 'nested' ? hasScores(options.query) : listScoring(options).some(hasScores);
}

export function score(object, query) {
  if (!matches(object, query)) return 0;
  const { kind, fields, options } = read(query);
  const { boost = 1 } = options;
  const findBest = (path, rate) =>
    Math.max(...listInside(object, readPath(path).relation ?? object.relation).map(rate));
  if (kind === 'bool') return boost * sum(listScoring(options).map((each) => score(object, each)));
  if (kind === 'nested' && hasScores(options.query))
    return boost * findBest(options.path, (each) => score(each, options.query));
  if (kind !== 'match' && kind !== 'multi_match') return boost;
  const countWords = (field) => (each) =>
    options.query.split(' ').filter((word) => matches(each, { match: { [field]: word } })).length;
  return boost * Math.max(...fields.map((field) => findBest(field, countWords(field))));
}

/** Gives boosts to random clauses at every level. No product of them is 1. */
export function addBoosts(random, query) {
  const { kind, fields, options } = read(query);
  const boost = random.chance(0.5) && { boost: random.pick([2, 3, 5]) };
  const add = (inner) => addBoosts(random, inner);
  if (kind === 'terms') return query;
  if (kind === 'nested') return { nested: { ...options, query: add(options.query), ...boost } };
  if (kind === 'exists' || kind === 'multi_match') return { [kind]: { ...options, ...boost } };
  if (kind === 'term') return { term: { [fields[0]]: { value: options.query, ...boost } } };
  if (kind !== 'bool') return { [kind]: { [fields[0]]: { ...options, ...boost } } };
  const members = Object.entries(options).map(([name, clauses]) => [name, clauses.map(add)]);
  return { bool: { ...Object.fromEntries(members), ...boost } };
}
