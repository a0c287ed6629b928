/** Links the findings of the checks to cells, and to suggested fixes. */

import type { EditFinding } from '../../../files/checks/finding.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { toCommonId } from './cost-fields.ts';
import { type Cell, type Draft, findEditOf, putBack, setCell } from './edits.ts';
import { type Field, showValue } from './field.ts';
import { isRateField } from './rate-fields.ts';

export function isAboutField(
  { limit, service, ratingArea, validFrom, property }: EditFinding,
  field: Field,
  plans: readonly Plan[],
): boolean {
  if (isRateField(field))
    return field.premium.ratingArea === ratingArea && field.premium.validFrom === validFrom;
  if (property !== undefined) return field.key === `/${property}`;
  if (service === undefined) return field.key === `/planCostShares/${limit}`;
  return plans
    .map((plan) => toCommonId(plan, service))
    .some((id) =>
      [`/benefits/${id}`, `/linkedPlanServices/${id}/planserviceCostShares/copay`].includes(field.key),
    );
}

export const findAbout = (
  findings: readonly EditFinding[],
  { field, objectIds, slot }: Cell,
  plans: readonly Plan[],
) =>
  findings.filter(
    (each) =>
      (slot === undefined || slot.key === each.rate) &&
      each.objectIds.some((id) => objectIds.includes(id)) &&
      isAboutField(each, field, plans),
  );

/** Returns the cells that a finding is about. One about a single rate leads to that rate. */
export const listCellsOf = (finding: EditFinding, cells: readonly Cell[], plans: readonly Plan[]): Cell[] =>
  cells
    .filter((cell) => findAbout([finding], cell, plans).length > 0)
    .map((cell) => ({ ...cell, slot: cell.field.slots?.find(({ key }) => key === finding.rate) }));

/** One typo breaks several rules, so the findings about an edited cell are one item. Those come first. */
export function groupFindings(
  findings: readonly EditFinding[],
  { edits }: Draft,
  plans: readonly Plan[],
): EditFinding[][] {
  const findEdit = (finding: EditFinding) =>
    edits.find(
      ({ field, objectId }) => findAbout([finding], { field, objectIds: [objectId] }, plans).length > 0,
    );
  const toKey = (finding: EditFinding) => {
    const edit = findEdit(finding);
    return edit === undefined ? finding : `${edit.field.key} ${edit.cellIds}`;
  };
  return [...groupBy(findings, toKey)]
    .toSorted(([a], [b]) => Number(typeof b === 'string') - Number(typeof a === 'string'))
    .map(([, group]) => group);
}

export interface Remedy {
  readonly label: string;
  readonly draft: Draft;
}

/** Returns none unless the finding is about an edited cell. */
export function listRemedies(
  finding: EditFinding,
  draft: Draft,
  plans: readonly Plan[],
  cells: readonly Cell[],
): Remedy[] {
  const about = listCellsOf(finding, cells, plans);
  const findEdit = (cell: Cell) => findEditOf(draft, cell);
  const edited = about.filter(findEdit);
  const [edit] = edited.map(findEdit);
  if (edit === undefined) return [];
  const back = {
    label: 'Put it back',
    draft: edited.reduce((next, cell) => putBack(next, plans, cell), draft),
  };
  const others = about.filter((cell) => !edited.includes(cell) && cell.field.key === edit.field.key);
  // Offers to copy a service's price to the other variants, but not a deductible or maximum, which they rarely share.
  if (others.length === 0 || edit.to === undefined || finding.service === undefined) return [back];
  const same = others.reduce((next, cell) => setCell(next, plans, cell, edit.to), draft);
  return [{ label: `Make it the same: ${showValue(edit.field, edit.to)}`, draft: same }, back];
}
