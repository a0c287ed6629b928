import type { Line } from '../../src/json/lines.ts';
import {
  type Decision,
  decide,
  decideNew,
  type Note,
  type Rules,
  type StoredPlans,
} from '../../src/plan-files/decide.ts';
import type { UnreadableCell } from '../../src/plan-files/sheets/row.ts';
import type { StatedPlan } from '../../src/plan-files/stated-plan.ts';

/** An import of tables. */
export interface TableImport {
  /** Reads the files from the beginning. */
  readonly plans: () => AsyncIterable<StatedPlan>;
  readonly report: (cell: UnreadableCell) => void;
  /** Undefined if the plans are only converted. */
  readonly readStored: (() => Promise<StoredPlans>) | undefined;
  /** How to change stored plans; undefined if they stay as they are. */
  readonly rules: Rules | undefined;
}

const remedies = {
  replace: 'To change it, add --replace',
  overwrite: 'To import it all the same, add --overwrite',
  'remove-missing': 'To remove it, add --remove-missing',
} as const;

export const describeNote = ({ text, remedy }: Note): string =>
  remedy === undefined ? text : `${text}. ${remedies[remedy]}`;

/** Decides about each plan, and reports its cells that cannot be used. */
export async function* decideAll(table: TableImport): AsyncGenerator<Decision, void, undefined> {
  const { plans, report, readStored, rules } = table;
  for await (const stated of plans()) {
    const decision =
      rules === undefined || readStored === undefined
        ? await decideNew(stated, readStored)
        : await decide(stated, await readStored(), rules);
    for (const cell of decision.cells) report(cell);
    yield decision;
  }
}

/**
 * Yields the plans to write as lines for the API.
 *
 * @param offset the number of plans that were written before an interruption
 * @param say gets what is not as the file says
 */
export async function* toLines(
  table: TableImport,
  offset: number,
  say: (text: string) => void,
): AsyncGenerator<Line, void, undefined> {
  let end = -offset;
  for await (const { label, plan, revision, notes } of decideAll(table)) {
    end++;
    for (const note of notes) say(`${label}: ${describeNote(note)}.`);
    if (plan === undefined || end <= 0) continue;
    const value = revision === undefined ? plan : { revision, plan };
    yield { number: end, bytes: Buffer.from(JSON.stringify(value)), end };
  }
}
