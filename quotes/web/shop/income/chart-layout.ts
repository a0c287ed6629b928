/** Places the parts of the chart so that no two labels overlap, at any width and in any language. In pixels. */
import { toDollars } from '../../../../src/plan/care/cost-sharing.ts';
import {
  type Box,
  center,
  type Frame,
  gap,
  type Label,
  lineHeight,
  type Point,
  toBox,
  toLabelBox,
  touches,
} from './chart-labels.ts';
import { type Axis, layOutZones } from './chart-zones.ts';
import type { Stop } from './stops.ts';

export interface Chart extends Frame {
  readonly stops: readonly Stop[];
  /** The slider's current stop, and its label. */
  readonly mark: { readonly stop: Stop; readonly text: string };
  readonly ages: readonly number[];
}

/** Between the names of the zones and the highest price, there is room for a label. */
const headroom = 30;
const plotHeight = 170;

export function layOut(chart: Chart) {
  const { stops, width, mark } = chart;
  const [low, high] = [stops[0]?.at ?? 0, stops.at(-1)?.at ?? 0];
  const toX = (income: number) => width * Math.min(1, Math.max(0, (income - low) / (high - low)));
  const axis = { ...chart, toX, ranges: [...new Set(stops.map(({ range }) => range))] };
  const { top, zones, labels: names, pointers } = layOutZones(axis, chart.ages);
  const ceiling = top + gap + 2 * lineHeight;
  const bottom = ceiling + headroom + plotHeight;
  const most = Math.max(1, ...stops.map(({ netPremium = 0 }) => netPremium));
  const toPoint = ({ at, netPremium = 0 }: Stop): Point => [
    toX(at),
    bottom - (plotHeight * netPremium) / most,
  ];
  // The line has a gap wherever there is no price.
  const lines: Point[][] = [[]];
  for (const stop of stops) {
    if (stop.netPremium === undefined) lines.push([]);
    else lines.at(-1)?.push(toPoint(stop));
  }
  const dot = toPoint(mark.stop);
  const taken: Box[] = [
    toBox(dot, dot, 8),
    ...lines.flatMap((line) => line.slice(1).map((to, at) => toBox(line[at] ?? to, to, 2))),
  ];
  const listPlaces = (text: string, point: Point, distances: readonly number[]) =>
    surround(chart, text, point, distances).filter(({ y }) => y >= ceiling && y + lineHeight <= bottom);
  // The mark always gets a label, even if it must cover the line.
  const places = listPlaces(mark.text, dot, [10, 18, 28, 40, 52]);
  const prices = [places.find((label) => !touches(label, taken)) ?? places[0] ?? []].flat();
  for (const stop of listNotable(stops, most)) {
    const text = toDollars(stop.netPremium);
    if (stop.range === mark.stop.range && text === toDollars(mark.stop.netPremium)) continue;
    // A label must stay in its own zone, or it would look like the next zone's price.
    const zone = zones.findLast(({ range }) => range.from <= stop.range.from);
    const label = listPlaces(text, toPoint(stop), [5, 10, 16, 24]).find(
      (each) =>
        each.x + gap >= (zone?.left ?? 0) &&
        each.x + each.width - gap <= (zone?.right ?? width) &&
        !touches(each, [...taken, ...prices.map(toLabelBox)]),
    );
    if (label !== undefined) prices.push(label);
  }
  return {
    top,
    bottom,
    height: bottom + gap + lineHeight,
    zones,
    limits: axis.ranges.slice(1).map(({ from }) => toX(from)),
    pointers,
    lines,
    dot,
    labels: [...names, ...prices, ...listTicks(axis, bottom + gap)],
  };
}

/** Returns where a price could stand near its point, the best place first. */
function surround(frame: Frame, text: string, [x, y]: Point, distances: readonly number[]): Label[] {
  const side = frame.measure(text, true) / 2 + 5;
  return distances.flatMap((distance) =>
    [y - distance - lineHeight, y + distance].flatMap((top) =>
      [x, x - side, x + side, x - side / 2, x + side / 2].map((middle) =>
        center(frame, text, middle, top, true),
      ),
    ),
  );
}

/** A step of this share of the highest price is a jump. */
const minJump = 0.05;

/** Returns the stops whose price gets a label: both sides of a jump, and the end. A flat range is labeled in the middle. */
function listNotable(stops: readonly Stop[], most: number): Stop[] {
  const notable = stops.filter(({ netPremium, range }, at) => {
    if (netPremium === undefined) return false;
    const isJump = (other: Stop | undefined) =>
      other !== undefined &&
      other.range !== range &&
      Math.abs((other.netPremium ?? Infinity) - netPremium) > minJump * most;
    return isJump(stops[at - 1]) || isJump(stops[at + 1]) || at === stops.length - 1;
  });
  const toMiddle = (stop: Stop) => {
    const within = stops.filter(({ range }) => range === stop.range);
    const isFlat = within.every(({ netPremium }) => netPremium === stop.netPremium);
    return (isFlat && within[Math.floor(within.length / 2)]) || stop;
  };
  return [...new Set(notable.map(toMiddle))];
}

/** Where two limits are too close for their amounts, one at which the credit starts or ends wins. */
function listTicks(axis: Axis, y: number): Label[] {
  const { ranges, toX } = axis;
  const limits = ranges
    .slice(1)
    .map(({ from, status }, at) => ({ from, isMajor: status !== ranges[at]?.status }));
  const ticks: Label[] = [];
  for (const { from } of limits.toSorted((a, b) => Number(b.isMajor) - Number(a.isMajor))) {
    const tick = center(axis, `$${Math.round(from / 1000)}K`, toX(from), y);
    if (!touches(tick, ticks.map(toLabelBox))) ticks.push(tick);
  }
  return ticks;
}
