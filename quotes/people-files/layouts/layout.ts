/** The exports of other systems. Each is described by a YAML file in this folder. */
import { squash } from '../../../files/sheets/header.ts';
import generated from './generated/layouts.json' with { type: 'json' };

/** In a header, `{n}` stands for any number, which the meaning can repeat. */
export interface Layout {
  readonly name: string;
  readonly for: 'book' | 'census';
  /** Headers that few other files have. */
  readonly recognizedBy: readonly string[];
  /** Each header with its meaning, as `--column` takes it. Of two with one meaning, the first is read. */
  readonly columns: Readonly<Record<string, string>>;
  /** For some headers, each code with its replacement, as `--value` takes it. */
  readonly values?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** Headers of columns that cannot change the result. */
  readonly unused?: readonly string[];
}

/** What a layout says about one column. */
export interface LayoutColumn {
  /** Undefined if the column is not used. */
  readonly meaning: string | undefined;
  /** Its place in the layout. */
  readonly order: number;
  readonly values: Readonly<Record<string, string>>;
}

/** Users choose which columns a report has, so two typical headers are enough. One may be a coincidence. */
const minRecognized = 2;

// The generator has checked each layout.
export const layouts = generated as unknown as readonly Layout[];

const findNumber = (header: string): string => /\d+/.exec(header)?.[0] ?? '{n}';
const matches = (known: string, header: string): boolean =>
  squash(known.replace('{n}', findNumber(header))) === squash(header);

/** Returns the layout that has the most of its typical headers among these. */
export function recognizeLayout(headers: readonly string[], kind: Layout['for']): Layout | undefined {
  const candidates = layouts.filter((layout) => layout.for === kind);
  const counts = candidates.map(
    ({ recognizedBy }) => recognizedBy.filter((known) => headers.some((each) => matches(known, each))).length,
  );
  return candidates[counts.indexOf(Math.max(minRecognized, ...counts))];
}

/** Returns undefined for a column that the layout does not list. */
export function findInLayout(layout: Layout, header: string): LayoutColumn | undefined {
  const listed = [...Object.keys(layout.columns), ...(layout.unused ?? [])];
  const order = listed.findIndex((known) => matches(known, header));
  const known = listed[order];
  if (known === undefined) return undefined;
  const meaning = layout.columns[known]?.replace('{n}', findNumber(header));
  return { meaning, order, values: layout.values?.[known] ?? {} };
}
