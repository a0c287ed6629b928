import { count } from '../../../src/lib/count.ts';
import { toReason } from '../../../src/lib/error-reason.ts';
import { toShownId } from '../../../src/plan/id.ts';
import type { Decision, StoredPlans } from '../decision.ts';
import type { Finding } from '../layout.ts';
import { nameSeries, type Series } from '../series.ts';
import type { RowWarning } from '../stated-plan.ts';
import { listExamples, listNames, quote } from './proposals/phrasing.ts';
import type { CatalogReview } from './review-types.ts';

/**
 * The most names in the warning about stored values that have no column in the sheet. That warning helps to spot a
 * renamed column. Any of the names could be the one that matters, so the limit is high.
 */
const maxNamedValues = 50;

/** Ignores case, spaces, and punctuation. */
const toLooseId = (objectId: string): string => objectId.toLowerCase().replaceAll(/[^\p{L}\d]/gu, '');

/** Collects the possibly unintended effects of a table with one row per plan, and gives one warning for each kind. */
export class UpdateWarnings {
  readonly #stored: StoredPlans | undefined;
  readonly #cases: Record<RowWarning['kind'], Set<string>> = {
    'other plan': new Set(),
    'kept terms': new Set(),
    'no column': new Set(),
  };
  /** The keys of the plans that are changed although a stored value is kept for an unreadable cell. */
  readonly #partlyChanged: string[] = [];
  readonly #series = new Map<string, Series>();
  readonly #listedIds = new Set<string>();
  /** The IDs of the new plans, keyed by `toLooseId`. */
  readonly #newIds = new Map<string, string>();

  /** @param stored undefined if the import may not change stored plans */
  constructor(sheets: readonly CatalogReview[], stored: StoredPlans | undefined) {
    // An export has only the plans that someone has selected, so it is expected to lack others.
    this.#stored = sheets.some(({ headers }) => headers.includes('objectId')) ? undefined : stored;
  }

  add({ kind, objectId, plan, former, held, cells, warnings = [] }: Decision): void {
    for (const warning of warnings) this.#cases[warning.kind].add(warning.text);
    if (kind === 'changed' && cells.some(({ isKept }) => isKept))
      this.#partlyChanged.push(toShownId(objectId));
    if (this.#stored === undefined) return;
    this.#listedIds.add(objectId);
    if (kind === 'new') this.#newIds.set(toLooseId(objectId), objectId);
    const { _org, planYear, state, issuer, attributes } = plan ?? former ?? held ?? {};
    const series = { _org, planYear, state, issuer, attributes };
    const name = nameSeries(series);
    if (name !== undefined) this.#series.set(name, series);
  }

  /** @param listShown returns the IDs of the missing plans that the caller shows itself */
  async *list(listShown?: () => Promise<readonly string[]>): AsyncGenerator<Finding> {
    for (const text of [...this.#describeRows(), ...(await this.#checkLacking(listShown))])
      yield { kind: 'note', text, isWarning: true };
  }

  async #checkLacking(listShown?: () => Promise<readonly string[]>): Promise<string[]> {
    if (this.#series.size === 0) return [];
    const shown = new Set(await listShown?.());
    try {
      const storedIds = (await this.#stored?.listSeries?.([...this.#series.values()])) ?? [];
      const lacking = storedIds.filter((objectId) => !this.#listedIds.has(objectId)).sort();
      return [...this.#describeLacking(lacking, shown)];
    } catch (error) {
      if (error instanceof Error && error.name === 'AbortError') throw error;
      // The list only serves a warning, so its failure must not stop the import.
      return [`Stored plans that the sheet lacks could not be listed. ${toReason(error)}`];
    }
  }

  *#describeRows(): Generator<string> {
    const { 'other plan': plans, 'kept terms': prices, 'no column': values } = this.#cases;
    if (this.#partlyChanged.length > 0)
      yield `${count(this.#partlyChanged.length, 'plan keeps', 'plans keep')} the stored value of an unreadable cell, while the rest of the row is applied: ${listExamples(this.#partlyChanged)}. Check that no cell of those rows has slipped into another column.`;
    if (plans.size > 0)
      yield `${count(plans.size, 'stored plan has', 'stored plans have')} another insurer and name in the sheet: ${listExamples([...plans])}. If these are different plans, add a column to the key, so that one does not replace the other.`;
    if (prices.size > 0)
      yield `${count(prices.size, 'price keeps', 'prices keep')} stored terms that the sheet does not state: ${listExamples([...prices])}. To change a term, write it in the cell, as in "$35, no deductible".`;
    if (values.size > 0)
      yield `The sheet adds a custom field to stored plans, and has no column for these values, which stay as they are: ${listNames([...values], maxNamedValues)}. If a column was renamed, give it its former meaning.`;
  }

  *#describeLacking(lacking: readonly string[], shown: ReadonlySet<string>): Generator<string> {
    const unshown = lacking.filter((objectId) => !shown.has(objectId));
    if (unshown.length > 0)
      yield `The sheet lacks ${count(unshown.length, 'stored plan')} of the same year, state, and insurer: ${listExamples(unshown)}. An import does not delete such plans.`;
    const respelled = lacking.flatMap((objectId) => {
      const newId = this.#newIds.get(toLooseId(objectId));
      return newId === undefined ? [] : `${quote(toShownId(newId))} beside ${quote(toShownId(objectId))}`;
    });
    if (respelled.length > 0)
      yield `A key that is spelled differently creates another plan: ${listExamples(respelled)}. To update the stored plan, use its spelling.`;
  }
}
