import { canonical } from '../json/canonical.ts';
import { type ChangeLine, describeRevisions, findChanges, removed } from '../plan/describe.ts';
import { mergePlans } from '../plan/merge.ts';
import { areSameRates } from '../plan/stated-rates.ts';
import type { Plan } from '../plan/types.ts';
import type { StoredPlan } from './layout.ts';
import type { NewestPlan, Revisions } from './revisions.ts';
import type { UnreadableCell } from './sheets/row.ts';
import type { StatedPlan } from './stated-plan.ts';

/** Finds what is stored of the plans of a table. */
export interface StoredPlans {
  /** Returns the revision of a stored plan, and whether it is the same as in the file; undefined if it is not stored. */
  find(
    objectId: string,
    plan: Plan | undefined,
  ): Promise<{ readonly revision: number; readonly isSame: boolean } | undefined>;
  /** Whether the caller may read stored plans. A token that may only write can still add plans. */
  isReadable(): Promise<boolean>;
  /** Returns the id of one of these plans that is stored; undefined if none is. */
  findAny(objectIds: readonly string[]): Promise<string | undefined>;
  /** Lists the organization's plans. Absent where that would take too long. */
  list?(): AsyncIterable<StoredPlan>;
  readonly revisions: Revisions;
}

/** What an import does with a plan of a table. */
export interface Decision {
  /** `invalid`: it lacks a value without which there is no plan. */
  readonly kind: 'new' | 'changed' | 'unchanged' | 'kept' | 'invalid';
  readonly objectId: string;
  /** The plan as people call it. */
  readonly label: string;
  /** The plan to write; undefined if nothing is written. */
  readonly plan?: Plan;
  /** The revision that it replaces: 0 if it must be new, and undefined if that does not matter. */
  readonly revision?: number;
  /** The stored plan, if it differs. */
  readonly former?: Plan;
  /** Cells that cannot be used. */
  readonly cells: readonly UnreadableCell[];
  readonly notes: readonly Note[];
  /** What happens to the plan beyond what its own rows say. Unlike notes, these are not faults. */
  readonly remarks?: readonly string[];
}

export const isWritten = ({ kind }: Decision): boolean => kind === 'new' || kind === 'changed';

/** What is not as the file says. */
export interface Note {
  readonly text: string;
  /** What an import could do so that it is. */
  readonly remedy?: 'replace' | 'overwrite' | 'remove-missing';
}

/** How an import changes stored plans. */
export interface Rules {
  /** Who imports; undefined if that is unknown. */
  readonly subject: string | undefined;
  /** Whether plans that somebody else has changed are changed, too. */
  readonly overwrites: boolean;
  /** Whether services that the file lacks are removed. */
  readonly removesMissing: boolean;
}

const maxZeros = 20;

/** Returns the ids that a plan may have had before a spreadsheet removed the zeros in front. */
function listWithZeros({ objectId, id, planYear }: StatedPlan): readonly string[] {
  if (!/^[1-9]\d*$/.test(id)) return [];
  const end = `${id}:${planYear}`;
  const org = objectId.slice(0, -end.length);
  return Array.from({ length: maxZeros }, (_, index) => org + '0'.repeat(index + 1) + end);
}

/**
 * Decides about a plan that is only written if it is new.
 *
 * @param compares whether to find out if it is stored already, rather than leave that to the API
 */
export async function decideNew(
  stated: StatedPlan,
  stored: StoredPlans | undefined,
  compares: boolean,
): Promise<Decision> {
  const { objectId } = stated;
  const { plan, cells } = stated.convert();
  // The API compares bytes. An export may word prices differently, and stored rates may be in another order.
  const mayLookDifferent = stated.revision !== undefined || (plan?.premiums?.length ?? 0) > 1;
  const found =
    (compares || mayLookDifferent) && (await stored?.isReadable()) && (await stored?.find(objectId, plan));
  if (found) {
    if (found.isSame && plan !== undefined) return { ...toUnchanged(plan, found.revision), cells };
    const former = await stored?.revisions.readPlan(objectId, found.revision);
    if (former !== undefined && agreesWith(stated, former)) return toUnchanged(former, found.revision);
  }
  const decision = await toNew(stated, plan, cells, stored);
  if (plan !== undefined || (await stored?.find(objectId, plan)) === undefined) return decision;
  // A new plan would need more columns than this one.
  return { ...decision, kind: 'kept', cells: [], notes: [{ text: 'already stored', remedy: 'replace' }] };
}

/** Whether a stored plan has all that the file states, and no other benefits or rates. */
function agreesWith(stated: StatedPlan, stored: Plan): boolean {
  const { plan, cells, missing } = stated.convert(stored);
  return plan !== undefined && cells.length + missing.length === 0 && areSamePlans(plan, stored);
}

const areSamePlans = ({ premiums: a, ...one }: Plan, { premiums: b, ...other }: Plan): boolean =>
  canonical(one) === canonical(other) && areSameRates(a, b);

function toUnchanged(plan: Plan, revision: number): Decision {
  const { objectId } = plan;
  return {
    objectId,
    label: toLabel(objectId, plan),
    kind: 'unchanged',
    plan,
    revision,
    cells: [],
    notes: [],
  };
}

async function toNew(
  stated: StatedPlan,
  plan: Plan | undefined,
  cells: readonly UnreadableCell[],
  stored: StoredPlans | undefined,
): Promise<Decision> {
  const { objectId, id } = stated;
  const common = { objectId, label: toLabel(objectId, plan), cells };
  const others = listWithZeros(stated);
  const twin = others.length > 0 ? await stored?.findAny(others) : undefined;
  if (twin !== undefined) {
    const other = '0'.repeat(twin.length - objectId.length) + id;
    const text = `not imported, because there is a plan ${other}. If ${id} lost its leading zeros, format the column as text`;
    return { ...common, kind: 'kept', notes: [{ text }] };
  }
  if (plan !== undefined) return { ...common, kind: 'new', plan, notes: [] };
  // Only a table of premiums lacks the plan without a cell at fault.
  const notes = cells.length > 0 ? [] : [{ text: 'there is no such plan, so its rates were skipped' }];
  return { ...common, kind: 'invalid', notes };
}

const toLabel = (objectId: string, plan: Plan | undefined): string =>
  plan?.planName === undefined ? objectId : `${plan.planName} (${objectId})`;

/**
 * Decides about a plan that may be stored. It then gets only what the file changes: since the revision in the file or,
 * without one, since now. It stays as it is if a cell cannot be read.
 */
export async function decide(stated: StatedPlan, stored: StoredPlans, rules: Rules): Promise<Decision> {
  const { objectId, revision } = stated;
  const { plan, cells } = stated.convert();
  const found = await stored.find(objectId, plan);
  if (found === undefined) {
    const decision = await toNew(stated, plan, cells, stored);
    const isDeleted =
      revision !== undefined && (await stored.revisions.readPlan(objectId, revision)) !== undefined;
    if (!isDeleted) return { ...decision, revision: 0 };
    const note =
      'not imported, because it was deleted after the export. To create it again, clear its revision';
    return { objectId, label: decision.label, kind: 'kept', cells, notes: [{ text: note }] };
  }
  if (found.isSame && plan !== undefined && cells.length === 0) return toUnchanged(plan, found.revision);
  const newest = await stored.revisions.readNewest(objectId, found.revision);
  const common = { objectId, label: toLabel(objectId, newest.plan), former: newest.plan };
  const keep = (all: readonly UnreadableCell[], reason: string, remedy?: Note['remedy']): Decision => {
    const note = { text: `kept, because ${reason}`, ...(remedy !== undefined && { remedy }) };
    return { ...common, kind: 'kept', cells: all, notes: [note] };
  };
  if (revision !== newest.revision && !rules.overwrites && newest.actor !== rules.subject)
    return agreesWith(stated, newest.plan)
      ? toUnchanged(newest.plan, newest.revision)
      : keep([], `${newest.actor ?? 'someone else'} has changed it`, 'overwrite');
  const base = await readBase(stated, newest, stored.revisions, rules.subject);
  if (base === undefined)
    return keep(cells, `it never had revision r${revision}. Export it again, or clear that column`);
  const mine = stated.convert(base, rules.removesMissing);
  if (mine.plan === undefined || mine.cells.some(({ isIgnored }) => isIgnored !== true))
    return keep(mine.cells, 'a cell cannot be read');
  const merged = mergePlans(base, mine.plan, newest.plan);
  const { conflicts } = merged;
  // People change a value, import the file, and change the value back in the same file: it would stay without a word.
  const said = rules.overwrites ? undefined : stated.convert(merged.plan, rules.removesMissing).plan;
  const others = said === undefined ? [] : findChanges(merged.plan, said).changes;
  const staying = [
    ...conflicts.map(({ path, theirs, mine: file }) => ({ path, from: theirs, to: file })),
    ...others.filter(({ path }) => !conflicts.some((conflict) => `${path}/`.startsWith(`${conflict.path}/`))),
  ];
  const [lines = []] = describeRevisions(newest.plan, [staying]);
  const missing = mine.missing.join(', ');
  return {
    ...common,
    kind: areSamePlans(merged.plan, newest.plan) ? 'unchanged' : 'changed',
    plan: merged.plan,
    revision: newest.revision,
    cells: mine.cells,
    remarks: mine.notes ?? [],
    notes: [
      ...lines.map(noteStaying),
      ...(missing === ''
        ? []
        : [{ text: `keeps what is not in the file: ${missing}`, remedy: 'remove-missing' as const }]),
    ],
  };
}

function noteStaying({ name, from = 'empty', to }: ChangeLine): Note {
  const file = to === removed ? 'removes it' : `says ${to}`;
  return { text: `${name} stays ${from}: it was changed after the export, and the file ${file}` };
}

/**
 * Returns the plan of which the file is an edited copy. People edit and import the same file again and again, so if
 * nobody else has changed the plan since the export, the file counts as a copy of the newest revision.
 */
async function readBase(
  { objectId, revision }: StatedPlan,
  newest: NewestPlan,
  revisions: Revisions,
  subject: string | undefined,
): Promise<Plan | undefined> {
  if (revision === undefined || revision === newest.revision) return newest.plan;
  const isOwn =
    subject !== undefined && (await revisions.hasOnlyEditsBy(subject, objectId, revision, newest.revision));
  return isOwn ? newest.plan : await revisions.readPlan(objectId, revision);
}
