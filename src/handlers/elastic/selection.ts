/** Chooses the parts of a plan that `_source` names. */
import { isObject, type Json, type JsonObject, setMember } from '../../lib/json/value.ts';
import { escapeStep } from '../../plan/document/tree.ts';

const maxPaths = 100;
const maxPathLength = 200;
const maxStars = 8;
/**
 * Maximum number of inner wildcards (a `*` that does not end its path) across a list of `_source` paths. Each is
 * matched against the path of every property of every plan.
 */
const maxInnerStars = 20;

/** A set of path patterns, relative to the object that is being filtered. */
export interface Paths {
  /** The full paths, as the client wrote them. */
  readonly all: readonly string[];
  /** Whether a path names the property as a whole. */
  readonly covers: (name: string) => boolean;
  /** Returns the paths as seen from within the property; undefined if none leads there. */
  readonly enter: (name: string) => Paths | undefined;
}

/** Returns a test for a pattern in which `*` stands for any text. Unlike a regular expression, it never backtracks. */
export function toGlobTest(pattern: string): (text: string) => boolean {
  const [start = '', ...middle] = pattern.split('*');
  const end = middle.pop();
  if (end === undefined) return (text) => text === pattern;
  return (text) => {
    if (!text.startsWith(start) || !text.endsWith(end)) return false;
    let position = start.length;
    for (const piece of middle) {
      const found = text.indexOf(piece, position);
      if (found < 0) return false;
      position = found + piece.length;
    }
    return position <= text.length - end.length;
  };
}

/** Compiles the paths of `_source`, in which a `*` also matches dots. */
function toSourcePaths(all: readonly string[]): Paths {
  const exact = new Set(all);
  const patterns = all.filter((path) => path.includes('*'));
  const tests = patterns.map(toGlobTest);
  const starts = patterns.map((pattern) => pattern.slice(0, pattern.indexOf('*')));
  const ancestors = new Set(
    all.flatMap((path) => [...path.matchAll(/\./g)].map(({ index }) => path.slice(0, index))),
  );
  const below = (prefix: string): Paths => ({
    all,
    covers(name) {
      const path = prefix + name;
      return exact.has(path) || tests.some((matches) => matches(path));
    },
    enter(name) {
      const path = prefix + name;
      return ancestors.has(path) || starts.some((start) => path.startsWith(start))
        ? below(`${path}.`)
        : undefined;
    },
  });
  return below('');
}

export interface Selection {
  /** Undefined includes everything. */
  readonly includes: Paths | undefined;
  readonly excludes: Paths | undefined;
}

type AddFault = (at: string, detail: string) => void;

/**
 * Reads a `_source` in any of its forms. Returns undefined for `false`, which asks for no source at all.
 *
 * @param at the pointer of the `_source`
 */
export function readSelection(given: Json | undefined, at: string, fault: AddFault): Selection | undefined {
  if (given === false) return undefined;
  if (given === true) return { includes: undefined, excludes: undefined };
  if (!isObject(given)) return toSelection(readPaths(given, at, fault), []);
  // `exclude_vectors` is accepted and ignored, because plans have no vectors.
  const unknown = Object.keys(given).find(
    (name) => !['includes', 'excludes', 'exclude_vectors'].includes(name),
  );
  if (unknown !== undefined)
    fault(`${at}/${escapeStep(unknown)}`, 'is not supported; write includes or excludes');
  return toSelection(
    readPaths(given['includes'], `${at}/includes`, fault),
    readPaths(given['excludes'], `${at}/excludes`, fault),
  );
}

function readPaths(given: Json | undefined, at: string, fault: AddFault): string[] {
  if (given === undefined) return [];
  const paths = Array.isArray(given) ? given : [given];
  if (paths.length > maxPaths) {
    fault(at, `must have at most ${maxPaths} paths; name whole objects, such as planCostShares`);
    return [];
  }
  if (paths.every(isPath)) {
    if (paths.flatMap((path) => path.match(/\*(?!$)/g) ?? []).length <= maxInnerStars) return paths;
    fault(at, `must have at most ${maxInnerStars} of * that do not end a path; write out more names`);
    return [];
  }
  fault(
    Array.isArray(given) ? `${at}/${paths.findIndex((path) => !isPath(path))}` : at,
    `must be a path of at most ${maxPathLength} characters and ${maxStars} of *, such as benefits.copay or plan*`,
  );
  return [];
}

const isPath = (path: Json): path is string =>
  typeof path === 'string' && path.length <= maxPathLength && path.split('*').length <= maxStars + 1;

const toSelection = (includes: readonly string[], excludes: readonly string[]): Selection => ({
  includes: includes.length === 0 || includes.includes('*') ? undefined : toSourcePaths(includes),
  excludes: excludes.length === 0 ? undefined : toSourcePaths(excludes),
});

export const isEverything = ({ includes, excludes }: Selection): boolean =>
  includes === undefined && excludes === undefined;

/** Returns what is selected within a property; undefined if nothing is. */
export function selectWithin({ includes, excludes }: Selection, name: string): Selection | undefined {
  if (excludes?.covers(name)) return undefined;
  if (includes === undefined || includes.covers(name))
    return { includes: undefined, excludes: excludes?.enter(name) };
  const inner = includes.enter(name);
  return inner && { includes: inner, excludes: excludes?.enter(name) };
}

/** Returns the selected parts of an object. They are not copied. */
export function select(object: JsonObject, selection: Selection): JsonObject {
  const selected: JsonObject = {};
  for (const name of Object.keys(object)) {
    const inner = selectWithin(selection, name);
    const value = inner && selectValue(object[name] ?? null, inner);
    if (value !== undefined) setMember(selected, name, value);
  }
  return selected;
}

/** As in Elasticsearch, an object or a list is left out if it has none of the paths that lead into it. */
export function selectValue(value: Json, selection: Selection): Json | undefined {
  if (isEverything(selection)) return value;
  const isIncluded = selection.includes === undefined;
  if (Array.isArray(value)) {
    const items = value.map((item) => selectValue(item, selection)).filter((item) => item !== undefined);
    return isIncluded || items.length > 0 ? items : undefined;
  }
  if (!isObject(value)) return isIncluded ? value : undefined;
  const selected = select(value, selection);
  return isIncluded || Object.keys(selected).length > 0 ? selected : undefined;
}
