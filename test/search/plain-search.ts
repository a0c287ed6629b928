/** Calculates what a search should find, by loops over the plans. Texts must be words without plurals or accents. */
import { expect } from 'bun:test';
import { tree } from '../../src/es/generated/tree.ts';

const listRelations = ({ children }) =>
  children.flatMap(({ property, node }) => [[property, node.relation], ...listRelations(node)]);

/** Read from the tree, because the random searches use every path of the contract, also that of a new child. */
const relationsByProperty = Object.fromEntries(listRelations(tree));
const relationsByType = { planservice: 'linkedPlanService', service: 'linkedService' };

/** @param within the relation of the enclosing join, if there is one */
function toRelation(name, within = 'plan') {
  if (name !== 'membercostshare') return relationsByProperty[name] ?? relationsByType[name] ?? name;
  return ['linkedPlanService', 'planserviceCostShare'].includes(within)
    ? 'planserviceCostShare'
    : 'planCostShare';
}

const isText = (field) => ['name', 'planName', 'notes', 'exclusions'].includes(field);
const isDate = (field) => ['creationDate', 'validFrom', 'validTo'].includes(field);
const toIso = (date) => (date[2] === '-' ? `${date.slice(6)}-${date.slice(0, 5)}` : date);
const toWords = (text) => text.toLowerCase().match(/[a-z\d]+/g) ?? [];
const compare = (a, b) => (a < b ? -1 : Number(a > b));

/** Lists an object and all within it, each with its `parent` and `children`. */
export function listObjects(object, revision, relation = 'plan', parent = undefined) {
  const own = {
    ...object,
    _id: object.objectId,
    planId: parent?.planId ?? object.objectId,
    revision,
    relation,
    parent,
  };
  const within = Object.entries(relationsByProperty).flatMap(([property, name]) =>
    [object[property] ?? []].flat().flatMap((child) => listObjects(child, revision, name, own)),
  );
  own.children = within.filter((each) => each.parent === own);
  return [own, ...within];
}

/** Returns the relation at the end of a path, if the name is one, and the field there. */
export function readPath(name = '') {
  const steps = name.split('.');
  const last = steps.findLastIndex((step) => Object.hasOwn(relationsByProperty, step));
  return { relation: relationsByProperty[steps[last]], field: steps.slice(last + 1).join('.') || 'objectId' };
}

export const listInside = (object, relation) =>
  object.relation === relation ? [object] : object.children.flatMap((child) => listInside(child, relation));

const parents = { linkedService: 'linkedPlanService', planserviceCostShare: 'linkedPlanService' };

/** Lists the objects of a relation that belong to an object: those inside it, or else inside its nearest ancestor. */
const listRelated = (object, relation) =>
  ['plan', relation, parents[relation]].includes(object.relation)
    ? listInside(object, relation)
    : listRelated(object.parent, relation);

/** Whether a search has a path outside of any join, which makes its hits plans. */
export function findsPlans(part): boolean {
  if (typeof part === 'string') return readPath(part).relation !== undefined;
  if (typeof part !== 'object' || part.children || part.parent) return false;
  return Object.entries(part).some(([key, value]) => {
    if (['has_child', 'has_parent', 'parent_id', 'relation'].includes(key)) return false;
    return key.endsWith('nested') || findsPlans(key) || findsPlans(value);
  });
}

function normalize(field, value) {
  if (field === 'relation') return toRelation(value);
  if (field.startsWith('attributes')) return String(value);
  return isDate(field) ? toIso(value) : value;
}

function readValues(object, field) {
  const [name, part] = field.split('.');
  if (object[name] === undefined) return [];
  if (name !== 'attributes') return isText(field) ? toWords(object[name]) : [normalize(field, object[name])];
  const all = Object.entries(object.attributes);
  return part
    ? all.filter(([key]) => key === part).map(([, text]) => text)
    : all.map((each) => each.join(':'));
}

function isWithinEdits(a, b, edits, swaps) {
  if (a === b || edits < 0) return edits >= 0;
  if (a[0] === b[0]) return isWithinEdits(a.slice(1), b.slice(1), edits, swaps);
  const skips = [[1, 0], [0, 1], [1, 1], ...(swaps && a[0] === b[1] && a[1] === b[0] ? [[2, 2]] : [])];
  return skips.some(([i, j]) => isWithinEdits(a.slice(i), b.slice(j), edits - 1, swaps));
}

function isSimilar(found, wanted, { fuzziness, prefix_length: fixed = 0, transpositions = true }) {
  if (fuzziness === undefined) return found === wanted;
  const edits = fuzziness === 'AUTO' ? Math.min(Math.floor(wanted.length / 3), 2) : Number(fuzziness);
  const start = wanted.slice(0, fixed);
  const rests = [found, wanted].map((text) => text.slice(start.length));
  return found.startsWith(start) && isWithinEdits(...rests, edits, transpositions);
}

const isLabel = (field, value) =>
  typeof value === 'string' && !/^(_id|_org|objectId|planId|relation|.*\.keyword)$/.test(field);
const toLower = (text) => String(text).replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase());

/** Each gets the values that the object has in the field. */
const leaves = {
  term: (values, wanted, _, field) => values.includes(normalize(field, wanted)),
  terms: (values, _, list, field) => list.some((wanted) => values.includes(normalize(field, wanted))),
  prefix: (values, wanted) => values.some((value) => value.startsWith(wanted)),
  fuzzy: (values, wanted, options) =>
    values.some((value) => isSimilar(value, wanted, { fuzziness: 'AUTO', ...options })),
  wildcard(values, wanted, { case_insensitive }) {
    const source = [...wanted].map((sign) => ({ '*': '.*', '?': '.' })[sign] ?? RegExp.escape(sign)).join('');
    return values.some((value) => new RegExp(`^${source}$`, case_insensitive ? 'i' : '').test(value));
  },
  range(values, _, { boost: _boost, ...bounds }, field) {
    const allowed = { gt: [1], gte: [0, 1], lt: [-1], lte: [-1, 0] };
    return values.some((value) =>
      Object.entries(bounds).every(([name, bound]) =>
        allowed[name].includes(compare(value, normalize(field, bound))),
      ),
    );
  },
  match(values, wanted, options, field) {
    const words = isText(field) ? toWords(wanted) : [normalize(field, wanted)];
    const isSame = (value, word) =>
      isSimilar(value, word, options) || (isLabel(field, value) && toLower(value) === toLower(word));
    const found = words.filter((word) => values.some((value) => isSame(value, word)));
    return found.length > 0 && (options.operator !== 'and' || found.length === words.length);
  },
  match_phrase(values, wanted, { slop = 0 }, field) {
    const words = isText(field) ? toWords(wanted) : [wanted];
    const shifts = words.map((word, at) => values.indexOf(word) - at);
    const hasAll = words.length > 0 && words.every((word) => values.includes(word));
    return hasAll && Math.max(...shifts) - Math.min(...shifts) <= slop;
  },
};

const listChildren = (object, type) => object.children.filter(({ relation }) => relation === type);

const clauses = {
  match_all: () => true,
  ids: (object, { values }) => values.includes(object._id),
  exists: (object, { field }) => someAt(object, field, (values) => values.length > 0),
  nested: (object, { path, query }) =>
    listInside(object, readPath(path).relation).some((each) => matches(each, query, each.relation)),
  parent_id: ({ relation, parent }, { type, id }) =>
    relation === toRelation(type, relation) && parent._id === id,
  has_parent: ({ parent }, { parent_type, query }) =>
    parent?.relation === toRelation(parent_type) && matches(parent, query, parent.relation),
  has_child(object, { type, query, min_children = 1, max_children = Infinity }, within) {
    const { length } = listChildren(object, toRelation(type, within)).filter((child) =>
      matches(child, query, child.relation),
    );
    return length >= min_children && length <= max_children;
  },
  multi_match: (object, options) =>
    options.fields.some((field) =>
      matches(object, { [options.type === 'phrase' ? 'match_phrase' : 'match']: { [field]: options } }),
    ),
  bool(object, { must = [], filter = [], should = [], must_not = [], minimum_should_match = 0 }, within) {
    const judge = (...lists) => lists.flat().map((query) => matches(object, query, within));
    const [required, optional, forbidden] = [judge(must, filter), judge(should), judge(must_not)];
    // Here, Elasticsearch ignores `minimum_should_match`.
    if (required.length + optional.length === 0) return !forbidden.includes(true);
    const least = Math.max(minimum_should_match, Number(required.length === 0));
    return required.every(Boolean) && !forbidden.includes(true) && optional.filter(Boolean).length >= least;
  },
};

/** Whether the values of a field pass a test, in the object itself or in some object at the field's path. */
function someAt(object, name, passes) {
  const { relation = object.relation, field } = readPath(name);
  return listInside(object, relation).some((each) => passes(readValues(each, field), field));
}

export function matches(object, query, within = 'plan'): boolean {
  const [[kind, clause]] = Object.entries(query);
  if (kind in clauses) return clauses[kind](object, clause, within);
  const [[name, given]] = Object.entries(clause);
  const options = typeof given === 'object' ? given : { value: given };
  return someAt(object, name, (values, field) =>
    leaves[kind](values, options.value ?? options.query, options, field),
  );
}

/** Sorts by fields, and then by ID. */
export function sortObjects(objects, sort) {
  const compareBy = (a, b, criterion) => {
    const [[field, given]] = typeof criterion === 'string' ? [[criterion, {}]] : Object.entries(criterion);
    const { order, missing } = typeof given === 'string' ? { order: given } : given;
    const path = readPath(field);
    const [[x], [y]] = [a, b].map((each) =>
      readValues(listInside(each, path.relation ?? each.relation)[0], path.field),
    );
    const byAbsence = compare(x === undefined, y === undefined) * (missing === '_first' ? -1 : 1);
    return byAbsence || compare(x, y) * (order === 'desc' ? -1 : 1);
  };
  return objects.toSorted((a, b) =>
    [...sort, 'objectId'].reduce((found, each) => found || compareBy(a, b, each), 0),
  );
}

/** Returns a decimal number in units of 10⁻⁴⁰⁰, which is exact. */
function toUnits(number) {
  const [whole, fraction = '', exponent] = /^(-?\d)(?:\.(\d+))?e(.+)$/.exec(number.toExponential()).slice(1);
  return BigInt(whole + fraction) * 10n ** BigInt(400 + Number(exponent) - fraction.length);
}

/** Numbers the intervals of a histogram. */
function toScale({ interval, calendar_interval: unit }) {
  if (interval !== undefined) {
    const step = toUnits(interval);
    return {
      toIndex: (value) => Number((toUnits(value) - (value < 0 ? step - 1n : 0n)) / step),
      toKey: (index) => Number(`${BigInt(index) * step}e-400`),
    };
  }
  const months = { month: 1, quarter: 3, year: 12 }[unit];
  if (months !== undefined) {
    const pad = (number, length) => String(Math.floor(number)).padStart(length, '0');
    return {
      toIndex: (date) => Math.floor((12 * date.slice(0, 4) + (date.slice(5, 7) - 1)) / months),
      toKey: (index) => `${pad((index * months) / 12, 4)}-${pad(((index * months) % 12) + 1, 2)}-01`,
    };
  }
  const [monday, ms] = [Date.parse('2024-01-01'), (unit === 'week' ? 7 : 1) * 86_400_000];
  return {
    toIndex: (date) => Math.floor((Date.parse(date) - monday) / ms),
    toKey: (index) => new Date(monday + index * ms).toISOString().slice(0, 10),
  };
}

function histogram(objects, { field, hard_bounds: bounds, min_doc_count = 0, ...options }, toBucket) {
  const { toIndex, toKey } = toScale(options);
  const [first, last] = [bounds.min, bounds.max].map((bound) => toIndex(normalize(field, bound)));
  const groups = Map.groupBy(objects, (object) => readValues(object, field).map(toIndex)[0]);
  const filled = [...groups.keys()].filter((index) => index >= first && index <= last);
  const buckets = [];
  for (let index = Math.min(...filled); index <= Math.max(...filled); index++)
    buckets.push({ key: toKey(index), ...toBucket(groups.get(index) ?? []) });
  return { buckets: buckets.filter(({ docCount }) => docCount >= min_doc_count) };
}

const groupings = {
  histogram,
  date_histogram: histogram,
  filter: (objects, query, toBucket, within) =>
    toBucket(objects.filter((object) => matches(object, query, within))),
  nested: (objects, _, toBucket) => toBucket(objects),
  reverse_nested: (objects, _, toBucket) => toBucket(objects),
  children(objects, { type }, toBucket, within) {
    const child = toRelation(type, within);
    return toBucket(
      objects.flatMap((object) => listChildren(object, child)),
      child,
    );
  },
  parent(objects, { type }, toBucket, within) {
    const child = toRelation(type, within);
    const found = objects.filter(({ relation }) => relation === child).map(({ parent }) => parent);
    return toBucket([...new Set(found)], parents[child] ?? 'plan');
  },
  range(objects, { field, ranges }, toBucket) {
    const closed = ranges.map((given) => ({ from: -Infinity, to: Infinity, ...given, given }));
    const sorted = closed.toSorted((a, b) => compare(a.from, b.from) || compare(a.to, b.to));
    const buckets = sorted.map(({ from, to, given }) => ({
      key: expect.any(String),
      ...given,
      ...toBucket(objects.filter((object) => object[field] >= from && object[field] < to)),
    }));
    return { buckets };
  },
  terms(objects, { field, size = 10, missing, order = {} }, toBucket) {
    // A year stands for its first day.
    const absent = isDate(field) && typeof missing === 'number' ? `${missing}-01-01` : missing;
    const pairs = objects.flatMap((object) => {
      const values = readValues(object, field);
      return (values.length > 0 || missing === undefined ? values : [absent]).map((key) => [key, object]);
    });
    const all = [...Map.groupBy(pairs, ([key]) => key)].toSorted(
      ([a, ofA], [b, ofB]) =>
        (!order._key && ofB.length - ofA.length) || (order._key === 'desc' ? compare(b, a) : compare(a, b)),
    );
    return {
      buckets: all
        .slice(0, size)
        .map(([key, own]) => ({ key, ...toBucket(own.map(([, object]) => object)) })),
      otherDocCount: all.slice(size).flatMap(([, own]) => own).length,
    };
  },
};

function measure(kind, values, { percents = [1, 5, 25, 50, 75, 95, 99] }) {
  if (kind === 'value_count') return { value: values.length };
  if (kind === 'cardinality') return { value: new Set(values).size };
  const [count, sum] = [values.length, values.reduce((a, b) => a + b, 0)];
  const [min, max, avg] =
    count === 0
      ? [null, null, null]
      : [Math.min(...values), Math.max(...values), expect.closeTo(sum / count, 6)];
  if (kind === 'percentiles') {
    // These are approximate.
    const value = min === max ? min : expect.any(Number);
    return { percentiles: percents.toSorted(compare).map((percent) => ({ percent, value })) };
  }
  const stats = { count, min, max, avg, sum: expect.closeTo(sum, 6) };
  return kind === 'stats' ? stats : { value: stats[kind] };
}

export function aggregate(outer, aggregations, within = 'plan') {
  const results = Object.entries(aggregations).map(([name, { aggs, ...aggregation }]) => {
    const [[kind, given]] = Object.entries(aggregation);
    const { relation = kind === 'reverse_nested' ? 'plan' : undefined, field } = readPath(
      given.field ?? given.path,
    );
    const moved = relation ? [...new Set(outer.flatMap((object) => listRelated(object, relation)))] : outer;
    // The buckets of a plan's own amounts hold plans.
    const isOwnAmount = relation === 'planCostShare' && within !== relation && !/^(_org|object)/.test(field);
    const objects = isOwnAmount
      ? moved.map((shares) => ({ ...shares.parent, amount: shares[field] }))
      : moved;
    const options = given.field ? { ...given, field: isOwnAmount ? 'amount' : field } : given;
    const toBucket = (own, inner = isOwnAmount ? 'plan' : (relation ?? within)) => ({
      docCount: own.length,
      ...(aggs && { aggregations: aggregate(own, aggs, inner) }),
    });
    if (kind in groupings) return [name, groupings[kind](objects, options, toBucket, within)];
    return [
      name,
      measure(
        kind,
        objects.flatMap((object) => readValues(object, options.field)),
        options,
      ),
    ];
  });
  return Object.fromEntries(results);
}
