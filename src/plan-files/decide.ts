import { canonical } from '../json/canonical.ts';
import { describePlace, describeValue, findChanges } from '../plan/describe.ts';
import { mergePlans } from '../plan/merge.ts';
import type { Plan } from '../plan/types.ts';
import { type NewestPlan, type ReadApi, readNewest } from './revisions.ts';
import type { UnreadableCell } from './sheets/row.ts';
import type { StatedPlan } from './stated-plan.ts';

type Eventually<Value> = Value | Promise<Value>;

/** Finds what is stored of the plans of a table. */
export interface StoredPlans {
  /** Returns the revision of a stored plan, and whether it is the same as in the file; undefined if it is not stored. */
  find(
    objectId: string,
    plan: Plan | undefined,
  ): Eventually<{ readonly revision: number; readonly isSame: boolean } | undefined>;
  /** Returns the id of one of these plans that is stored; undefined if none is. */
  findAny(objectIds: readonly string[]): Eventually<string | undefined>;
  readonly read: ReadApi;
  /** Returns the plan at an earlier revision; undefined if it has none. */
  readRevision(objectId: string, revision: number): Promise<Plan | undefined>;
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
}

/** What is not as the file says. */
export interface Note {
  readonly text: string;
  /** What an import could do so that it is. */
  readonly remedy?: 'replace' | 'overwrite' | 'remove-missing';
}

/** How an import changes stored plans. */
export interface Rules {
  /** The only person whose changes may be replaced; undefined for all. */
  readonly subject: string | undefined;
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

/** Decides about a plan that is only written if it is new. */
export async function decideNew(
  stated: StatedPlan,
  readStored: (() => Promise<StoredPlans>) | undefined,
): Promise<Decision> {
  const { plan, cells } = stated.convert();
  const mayLackZeros = listWithZeros(stated).length > 0;
  const stored = plan === undefined || mayLackZeros ? await readStored?.() : undefined;
  const decision = await toNew(stated, plan, cells, stored);
  if (plan !== undefined || (await stored?.find(stated.objectId, plan)) === undefined) return decision;
  // A new plan would need more columns than this one.
  return { ...decision, kind: 'kept', cells: [], notes: [{ text: 'already stored', remedy: 'replace' }] };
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
    const text = `not imported, because there is a plan ${other}. If ${id} has lost its zeros, format the column as text`;
    return { ...common, kind: 'kept', notes: [{ text }] };
  }
  if (plan !== undefined) return { ...common, kind: 'new', plan, notes: [] };
  // Only a table of premiums lacks the plan without a cell at fault.
  const notes = cells.length > 0 ? [] : [{ text: 'there is no such plan, so its premiums are left out' }];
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
    const isDeleted = revision !== undefined && (await stored.readRevision(objectId, revision)) !== undefined;
    if (!isDeleted) return { ...decision, revision: 0 };
    const note =
      'not imported, because it was deleted after the export. To create it again, clear its revision';
    return { objectId, label: decision.label, kind: 'kept', cells, notes: [{ text: note }] };
  }
  if (found.isSame && plan !== undefined && cells.length === 0) {
    const label = toLabel(objectId, plan);
    return { objectId, label, kind: 'unchanged', plan, revision: found.revision, cells, notes: [] };
  }
  const newest = await readNewest(stored.read, objectId, found.revision);
  const common = { objectId, label: toLabel(objectId, newest.plan), former: newest.plan };
  const keep = (all: readonly UnreadableCell[], reason: string, remedy?: Note['remedy']): Decision => {
    const note = { text: `kept, because ${reason}`, ...(remedy !== undefined && { remedy }) };
    return { ...common, kind: 'kept', cells: all, notes: [note] };
  };
  if (revision !== newest.revision && isForeign(newest, rules.subject))
    return keep([], `${newest.actor} has changed it`, 'overwrite');
  const base =
    revision === undefined || revision === newest.revision
      ? newest.plan
      : await stored.readRevision(objectId, revision);
  if (base === undefined)
    return keep(cells, `it never had the revision r${revision}. Export it again, or clear that column`);
  const mine = stated.convert(base, rules.removesMissing);
  if (mine.plan === undefined || mine.cells.some(({ isIgnored }) => isIgnored !== true))
    return keep(mine.cells, 'a cell cannot be read');
  const merged = mergePlans(base, mine.plan, newest.plan);
  const { conflicts } = merged;
  // People change a value, import the file, and change the value back in the same file: it would stay without a word.
  const said =
    rules.subject === undefined ? undefined : stated.convert(merged.plan, rules.removesMissing).plan;
  const others = said === undefined ? [] : findChanges(merged.plan, said).changes;
  const staying = [
    ...conflicts.map(({ path, theirs, mine: file }) => ({ path, from: theirs, to: file })),
    ...others.filter(({ path }) => !conflicts.some((conflict) => `${path}/`.startsWith(`${conflict.path}/`))),
  ].map(({ path, from, to }) => {
    const place = describePlace(path, newest.plan, base);
    return {
      text: `${place} stays ${describeValue(path, from)}: it was changed after the export, and the file says ${describeValue(path, to)}`,
    };
  });
  const missing = mine.missing.join(', ');
  return {
    ...common,
    kind: canonical(merged.plan) === canonical(newest.plan) ? 'unchanged' : 'changed',
    plan: merged.plan,
    revision: newest.revision,
    cells: mine.cells,
    notes: [
      ...staying,
      ...(missing === ''
        ? []
        : [{ text: `keeps what the file lacks: ${missing}`, remedy: 'remove-missing' as const }]),
    ],
  };
}

/** Whether somebody else has made the revision. Without a subject, all plans may be replaced. */
const isForeign = ({ actor }: NewestPlan, subject: string | undefined): boolean =>
  subject !== undefined && actor !== subject;
