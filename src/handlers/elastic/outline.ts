/**
 * An outline is a response object that may contain already serialized values, such as plans. Those are written out
 * without being parsed or copied.
 */
import { Failure } from '../../lib/failure.ts';
import { nextTurn } from '../../lib/in-turns.ts';
import type { JsonPart } from '../../routes/answer.ts';
import {
  isEverything,
  type Paths,
  type Selection,
  selectValue,
  selectWithin,
  toGlobTest,
} from './selection.ts';

/** One serialized JSON value, in chunks that are to be concatenated. */
export class Serialized {
  readonly parts: readonly JsonPart[];

  constructor(...parts: readonly JsonPart[]) {
    this.parts = parts;
  }
}

/** Appends the JSON of an outline to `parts`, and returns them. */
export function writeOutline(value: unknown, parts: JsonPart[] = []): JsonPart[] {
  if (value instanceof Serialized) parts.push(...value.parts);
  else if (typeof value !== 'object' || value === null) parts.push(JSON.stringify(value));
  else {
    const isList = Array.isArray(value);
    const members = Object.entries(value).filter(([, member]) => member !== undefined);
    parts.push(isList ? '[' : '{');
    for (const [index, [name, member]] of members.entries()) {
      if (index > 0) parts.push(',');
      if (!isList) parts.push(`${JSON.stringify(name)}:`);
      writeOutline(member, parts);
    }
    parts.push(isList ? ']' : '}');
  }
  return parts;
}

/** Returns the selected parts of an outline; undefined if there are none. Throws like `nextTurn`. */
export async function filterOutline(
  value: unknown,
  selection: Selection,
  signal: AbortSignal,
): Promise<unknown> {
  if (isEverything(selection)) return value;
  const isIncluded = selection.includes === undefined;
  if (typeof value !== 'object' || value === null) return isIncluded ? value : undefined;
  if (value instanceof Serialized) {
    await nextTurn(signal);
    const selected = selectValue(JSON.parse(value.parts.join('')), selection);
    return selected === undefined ? undefined : new Serialized(Buffer.from(JSON.stringify(selected)));
  }
  const isList = Array.isArray(value);
  const kept: [string, unknown][] = [];
  for (const [name, member] of Object.entries(value)) {
    const inner = isList ? selection : selectWithin(selection, name);
    const selected = inner && (await filterOutline(member, inner, signal));
    if (selected !== undefined) kept.push([name, selected]);
  }
  if (kept.length === 0 && !isIncluded) return undefined;
  return isList ? kept.map(([, member]) => member) : Object.fromEntries(kept);
}

/** One name in a path of `filter_path`, and those after it. */
interface Step {
  readonly matches: (name: string) => boolean;
  /** Whether the step is `**`, which matches any number of names. A single `*` matches within one name. */
  readonly repeats: boolean;
  readonly next: Step | undefined;
}

const maxStars = 20;

/** @throws {Failure} `malformed-parameter` */
export function readFilterPath(given = ''): Selection {
  if (given.split('*').length > maxStars + 1)
    throw new Failure(
      'malformed-parameter',
      `filter_path can have at most ${maxStars} of *. Name whole objects.`,
    );
  const written = given
    .split(',')
    .map((path) => path.trim())
    .filter((path) => path !== '');
  const read = (all: string[]) =>
    toPaths(
      all,
      all.flatMap((path) => toStep(path.split(/(?<!\\)\./)) ?? []),
    );
  return {
    includes: read(written.filter((path) => !path.startsWith('-'))),
    excludes: read(written.filter((path) => path.startsWith('-')).map((path) => path.slice(1))),
  };
}

function toStep([name, ...rest]: readonly string[]): Step | undefined {
  if (name === undefined) return undefined;
  return { matches: toGlobTest(name.replaceAll('\\.', '.')), repeats: name === '**', next: toStep(rest) };
}

function toPaths(all: readonly string[], reached: readonly Step[]): Paths | undefined {
  if (reached.length === 0) return undefined;
  const open = new Set(reached);
  for (const { repeats, next } of open) if (repeats && next) open.add(next);
  const steps = [...open];
  return {
    all,
    covers: (name) => steps.some(({ matches, next }) => next === undefined && matches(name)),
    enter: (name) =>
      toPaths(
        all,
        steps
          .filter(({ matches }) => matches(name))
          .flatMap((step) => (step.repeats ? step : (step.next ?? []))),
      ),
  };
}
