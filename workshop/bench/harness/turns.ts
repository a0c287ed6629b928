/** Compares this checkout with another commit. */

import { median } from '../../../load/runner/statistics.ts';
import { table } from '../../../src/lib/terminal/print.ts';

/** Something of this checkout, and the same of the other commit. */
export type Pair<Value> = readonly [own: Value, other: Value];

/** A figure of both sides for each turn. Less is better. */
export interface Measure {
  readonly name: string;
  readonly turns: readonly Pair<number>[];
}

export interface Findings {
  readonly measures: readonly Measure[];
  /** What both sides have answered to the same questions, by the name of the question. */
  readonly answers: ReadonlyMap<string, Pair<unknown>>;
  /** Further results of the same run, as text. */
  readonly appendix?: string;
}

/** Works on one side after the other. They swap places in every turn, so that neither gains from going first. */
export async function takeTurn<Side, Result>(
  [own, other]: Pair<Side>,
  work: (side: Side) => Promise<Result>,
  turn = 0,
): Promise<Pair<Result>> {
  if (turn % 2 === 0) return [await work(own), await work(other)];
  const first = await work(other);
  return [await work(own), first];
}

export async function takeTurns<Side, Result>(
  sides: Pair<Side>,
  count: number,
  work: (side: Side, turn: number) => Promise<Result>,
): Promise<Pair<Result>[]> {
  const turns: Pair<Result>[] = [];
  for (let turn = 0; turn < count; turn++)
    turns.push(await takeTurn(sides, (side) => work(side, turn), turn));
  return turns;
}

export const mapPair = <From, To>([own, other]: Pair<From>, map: (value: From) => To): Pair<To> => [
  map(own),
  map(other),
];

/** Pairs the figures of two sides that were collected in separate lists, turn by turn. */
export const pairTurns = <Result>(
  [own = [], other = []]: Pair<readonly Result[] | undefined>,
  toFigure: (result: Result) => number,
): Pair<number>[] => {
  const otherFigures = other.map(toFigure);
  return own.map((result, turn) => [toFigure(result), otherFigures[turn] ?? Number.NaN]);
};

export const toMeasure = <Result>(
  name: string,
  turns: readonly Pair<Result>[],
  toFigure: (result: Result) => number,
): Measure => ({ name, turns: turns.map((turn) => mapPair(turn, toFigure)) });

/** Returns a table of both sides' figures and their ratios. */
export function describeMeasures(measures: readonly Measure[], sides: Pair<string>): string {
  const rows = measures.map(({ name, turns }) => {
    const ratios = turns.map(([own, other]) => own / other);
    return [
      name,
      median(turns.map(([own]) => own)).toFixed(0),
      median(turns.map(([, other]) => other)).toFixed(0),
      median(ratios).toFixed(2),
      `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`,
      `${turns.length}`,
    ];
  });
  return table([['', ...sides, 'ratio', 'range', 'turns'], ...rows]);
}

/** Returns a table of the ratios, and says whether they compare the same work. */
export function describeFindings({ measures, answers, appendix }: Findings, commit: string): string {
  const ratios = describeMeasures(measures, ['here', commit]);
  const verdict = describeAnswers(answers, commit);
  return [ratios, verdict, ...(appendix === undefined ? [] : [appendix])].join('\n\n');
}

function describeAnswers(answers: Findings['answers'], commit: string): string {
  if (answers.size === 0) return 'This benchmark compares no answers.';
  const differences = [...answers].flatMap(([name, pair]) => findDifference(pair, `${name}: `) ?? []);
  if (differences.length === 0) return `The answers are the same on both sides (${answers.size} compared).`;
  return (
    `Warning: ${differences.length} of ${answers.size} answers differ, so the ratios may compare different work. ` +
    `The first difference is in ${differences[0]} in ${commit}.`
  );
}

const isComposite = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

function findDifference([own, other]: Pair<unknown>, path: string): string | undefined {
  if (Bun.deepEquals(own, other)) return undefined;
  if (isComposite(own) && isComposite(other)) {
    const key = Object.keys({ ...own, ...other }).find((each) => !Bun.deepEquals(own[each], other[each]));
    if (key !== undefined) return findDifference([own[key], other[key]], `${path}/${key}`);
  }
  const show = (value: unknown) => JSON.stringify(value)?.slice(0, 300) ?? 'missing';
  return `${path} is ${show(own)} here, and ${show(other)}`;
}
