/** The top of the chart, which names what a household gets at each income. In pixels. */
import { groupBy } from '../../../../src/lib/group-by.ts';
import type { IncomeRange } from '../../../../src/plan/types.ts';
import {
  breakInTwo,
  center,
  type Frame,
  gap,
  type Label,
  lineHeight,
  type Point,
  spread,
} from './chart-labels.ts';
import { nameMembers, nameRange } from './range-words.ts';

export interface Axis extends Frame {
  readonly ranges: readonly IncomeRange[];
  readonly toX: (income: number) => number;
}

/** Ranges that differ only in somebody's public program are one zone. */
interface Zone {
  readonly name: string;
  readonly range: IncomeRange;
  readonly left: number;
  right: number;
}

function listZones({ ranges, toX }: Axis): Zone[] {
  const zones: Zone[] = [];
  for (const range of ranges) {
    const [name, right, last] = [nameRange(range), toX((range.to ?? Infinity) + 1), zones.at(-1)];
    if (last?.name === name) last.right = right;
    else zones.push({ name, range, left: last?.right ?? 0, right });
  }
  return zones;
}

/** Groups the people who have a public program up to the same income, while others need a plan. */
function listMembers({ ranges, toX }: Axis, ages: readonly number[]) {
  const people = ages.flatMap((age, at) => {
    const last = ranges.findLast(
      ({ programs, status }) => programs[at] !== 'none' && status !== 'other-program',
    );
    const program = last?.programs[at] ?? 'none';
    return last?.to === undefined || program === 'none' ? [] : { age, program, to: last.to };
  });
  return [...groupBy(people, ({ program, to }) => `${program} ${to}`).values()].flatMap((group) => {
    const [first, members] = [group[0], group.map(({ age }) => age)];
    return first === undefined ? [] : { text: nameMembers(first.program, members), right: toX(first.to) };
  });
}

/**
 * From the top down: a bracket for each group in a public program, the names that are too wide for their zones, and the
 * zones, which start at `top`. `pointers` are the lines that lead from a text to what it names.
 */
export function layOutZones(axis: Axis, ages: readonly number[]) {
  const labels: Label[] = [];
  const pointers: Point[][] = [];
  let top = 0;
  for (const { text, right } of listMembers(axis, ages)) {
    labels.push(center(axis, text, right / 2, top));
    top += lineHeight + 2 * gap;
    pointers.push([
      [0, top - 1.5 * gap],
      [right, top - 1.5 * gap],
      [right, top],
    ]);
  }
  const zones = listZones(axis);
  const toMiddle = ({ left, right }: Zone) => (left + right) / 2;
  const fits = ({ name, left, right }: Zone) =>
    breakInTwo(axis, name).every((line) => axis.measure(line) + 2 <= right - left);
  const narrow = zones.filter((zone) => !fits(zone));
  const row = spread(
    axis,
    narrow.map((zone) => center(axis, zone.name, toMiddle(zone), top)),
  );
  if (row.length > 0) top += lineHeight + 2 * gap;
  for (const [at, zone] of narrow.entries()) {
    const label = row[at];
    if (label === undefined) break;
    labels.push(label);
    pointers.push([
      [Math.max(label.x + gap, Math.min(label.x + label.width - gap, toMiddle(zone))), label.y + lineHeight],
      [toMiddle(zone), top],
      [toMiddle(zone), top + lineHeight],
    ]);
  }
  for (const zone of zones.filter(fits)) {
    const lines = breakInTwo(axis, zone.name);
    labels.push(...lines.map((text, at) => center(axis, text, toMiddle(zone), top + gap + at * lineHeight)));
  }
  return { top, zones, labels, pointers };
}
