/**
 * Gives the types and metal levels of an import's tables their commonest spelling among those that differ only in
 * letter case. Otherwise, one `hmo` among many `HMO` would get its own entry in a facet.
 */

import { getOrAdd } from '../../src/lib/get-or-add.ts';
import type { Plan } from '../../src/plan/types.ts';
import { type Cell, textOf } from '../sheets/row.ts';

export const categories = ['planType', 'metalLevel'] as const;

export const isCategory = (name: string): boolean => categories.some((each) => each === name);

/** Returns the position of a value among a row's cells. */
export type Locate = (name: string) => number | undefined;

export class Spellings {
  /** The plans that use each spelling, by the text in lowercase. */
  readonly #users = new Map<string, Map<string, Set<unknown>>>();

  /** @param plan anything that identifies the row's plan, which counts once however many rows it has */
  add(cells: readonly Cell[], locate: Locate, plan: unknown): void {
    for (const name of categories) {
      const text = textOf(cells[locate(name) ?? -1]);
      const spellings = getOrAdd(this.#users, `${name} ${text.toLowerCase()}`, () => new Map());
      getOrAdd(spellings, text, () => new Set()).add(plan);
    }
  }

  /** @param exported the plan of which the row is an export. A cell that nobody has changed keeps its spelling */
  respell<Row extends { readonly cells: readonly Cell[] }>(row: Row, locate: Locate, exported?: Plan): Row {
    let { cells } = row;
    for (const name of categories) {
      const at = locate(name) ?? -1;
      const text = cells[at];
      if (typeof text !== 'string' || text === exported?.[name]) continue;
      const spellings = [...(this.#users.get(`${name} ${textOf(text).toLowerCase()}`) ?? [])];
      // A tie is decided alphabetically, so that the order of the rows does not matter.
      const [commonest, other] = spellings.sort(
        ([a, ofA], [b, ofB]) => ofB.size - ofA.size || (a < b ? -1 : 1),
      );
      if (commonest !== undefined && other !== undefined) cells = cells.with(at, commonest[0]);
    }
    return cells === row.cells ? row : { ...row, cells };
  }
}
