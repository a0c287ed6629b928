/** The geometry of a chart's labels, in pixels. */

/** A line of text, by its top left corner. */
export interface Label {
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly isPrice: boolean;
}

export type Point = readonly [x: number, y: number];
export type Box = readonly [left: number, top: number, right: number, bottom: number];

export interface Frame {
  readonly width: number;
  /** Returns the width of a text. */
  readonly measure: (text: string, isPrice?: boolean) => number;
}

export const lineHeight = 15;
export const gap = 4;

/** Centers a text on `x` as far as the frame allows. */
export function center(frame: Frame, text: string, x: number, y: number, isPrice = false): Label {
  const width = frame.measure(text, isPrice);
  return { text, width, y, isPrice, x: Math.max(0, Math.min(frame.width - width, x - width / 2)) };
}

export const toBox = ([x1, y1]: Point, [x2, y2]: Point, margin: number): Box => [
  Math.min(x1, x2) - margin,
  Math.min(y1, y2) - margin,
  Math.max(x1, x2) + margin,
  Math.max(y1, y2) + margin,
];

export const toLabelBox = ({ x, y, width }: Label): Box => [
  x - gap / 2,
  y,
  x + width + gap / 2,
  y + lineHeight,
];

export const touches = (label: Label, boxes: readonly Box[]): boolean => {
  const [left, top, right, bottom] = toLabelBox(label);
  return boxes.some((box) => left < box[2] && box[0] < right && top < box[3] && box[1] < bottom);
};

/** Moves labels sideways until they stand next to each other, in their order. Those for which the row has no room are left out. */
export function spread(frame: Frame, labels: readonly Label[]): Label[] {
  const space = 2 * gap;
  const row: Label[] = [];
  let used = -space;
  for (const label of labels) {
    used += space + label.width;
    if (used > frame.width) break;
    const last = row.at(-1);
    row.push({ ...label, x: Math.max(label.x, last === undefined ? 0 : last.x + last.width + space) });
  }
  let right = frame.width + space;
  return row
    .toReversed()
    .map((label) => {
      right = Math.min(label.x, right - space - label.width);
      return { ...label, x: right };
    })
    .toReversed();
}

/** Returns the two lines whose longer one is shortest, or the one word. */
export function breakInTwo({ measure }: Frame, text: string): string[] {
  const words = text.split(' ');
  const ways = words
    .slice(1)
    .map((_, at) => [words.slice(0, at + 1).join(' '), words.slice(at + 1).join(' ')]);
  const toWidth = (lines: readonly string[]) => Math.max(...lines.map((line) => measure(line)));
  return ways.toSorted((a, b) => toWidth(a) - toWidth(b))[0] ?? [text];
}
