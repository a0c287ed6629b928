import type { Exchange } from './client.ts';

/** One value in which the answers of the two sides differ. */
export interface Difference {
  readonly request: string;
  readonly sent: string | undefined;
  /** Such as `/headers/etag` or `/body/hits/0/score`. */
  readonly at: string;
  readonly before: unknown;
  readonly after: unknown;
}

/** What depends on time, opaque values, and wording. They must be there on both sides, and have the same type. */
const varying = new Set([
  'date',
  'content-length',
  'ratelimit',
  'cache-status',
  'tookMs',
  'took',
  'cursor',
  'title',
  'detail',
  'text',
]);
/** A revision is a time in microseconds. Such digits within a fraction or a random ID are none. */
const revisions = /(?<![\w.])[12]\d{15}\b/g;

/** Replaces what differs between two stores. A revision becomes its rank, so that a wrong one still shows. */
function toComparable(exchanges: readonly Exchange[]): Exchange[] {
  const ranked = [...new Set(JSON.stringify(exchanges).match(revisions))].sort();
  return JSON.parse(JSON.stringify(exchanges), (name, value) => {
    if (varying.has(name)) return `any ${typeof value}`;
    if (typeof value === 'number' && ranked.includes(`${value}`)) return ranked.indexOf(`${value}`);
    if (typeof value !== 'string') return value;
    return value
      .replaceAll(/cursor=[\w.~-]+/g, 'cursor=any')
      .replaceAll(revisions, (revision) => `revision ${ranked.indexOf(revision)}`)
      .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'any time')
      .replaceAll(/\b[\da-f][\da-f-]{15,}\b/g, 'any ID');
  });
}

function compare(before: unknown, after: unknown, at: string): Pick<Difference, 'at' | 'before' | 'after'>[] {
  const areAlike = before instanceof Object && before.constructor === after?.constructor;
  if (!areAlike) return before === after ? [] : [{ at, before, after }];
  // A new property or header breaks no program, but a further item of a list is another result.
  const names = Object.keys(Array.isArray(before) ? { ...before, ...after } : before);
  return names.flatMap((name) => compare(before[name], after[name], `${at}/${name}`));
}

export function listDifferences(older: readonly Exchange[], newer: readonly Exchange[]): Difference[] {
  const unmatched = toComparable(newer);
  return toComparable(older).flatMap((before) => {
    // One side may have had more pages, so the same request can be at another position.
    const position = unmatched.findIndex(({ request }) => request === before.request);
    const [after] = position < 0 ? [] : unmatched.splice(position, 1);
    const found =
      before.status === after?.status
        ? compare(before, after, '')
        : compare(before.status, after?.status, '/status');
    return found.map((each) => ({ request: before.request, sent: JSON.stringify(before.sent), ...each }));
  });
}

/** Whether each regular expression of an exception matches that property of a difference. Values match as JSON. */
export function explains(exception: Readonly<Record<string, string>>, difference: Difference): boolean {
  const { before, after } = difference;
  const texts = { ...difference, before: JSON.stringify(before), after: JSON.stringify(after) };
  return Object.entries(exception).every(([name, pattern]) => new RegExp(pattern).test(`${texts[name]}`));
}
