/** Decides about a plan that is stored. Most such plans of a file are unchanged, which it finds out at little cost. */
import type { Plan } from '../../src/plan/types.ts';
import { findExportedBase } from './base.ts';
import {
  type Decision,
  type FoundPlan,
  type Note,
  type Rules,
  toIdentical,
  toKept,
  toUnchanged,
} from './decision.ts';
import { deriveRecord, findSource, historyUnavailable } from './derive-record.ts';
import { takesOverEdit } from './merge-file.ts';
import { toDigests } from './plan-values.ts';
import { type FileRecord, parseRecord, readOrigin, toRecord } from './record.ts';
import { isCleanCmsImport, type NewestPlan, type Revisions } from './revisions.ts';
import { areSamePlans } from './same-plans.ts';
import { type MergedPlan, mergeStated, type StatedPlan, type StatedRules, toWriter } from './stated-plan.ts';
import { type Base, type Update, updatePlan } from './update-plan.ts';

/** @param alone the plan from the files alone */
export async function decideStored(
  stated: StatedPlan,
  { plan: filed, cells }: MergedPlan,
  { found, revisions }: Pick<Lookup, 'found' | 'revisions'>,
  rules: Rules & StatedRules,
): Promise<Decision> {
  const lookup = new Lookup(stated.objectId, found, revisions);
  const sheets = await listSheets(stated, filed, lookup);
  const isSame = found.isSame && filed !== undefined;
  if (isSame && !(await mustRecord(stated, filed, filed, lookup, rules)))
    return { ...toIdentical(filed, found.revision, cells), ...sheets };
  const stored = await lookup.readPlan();
  const finish = (decision: Decision) => addLackingColumns({ ...decision, ...sheets }, stated, stored);
  const agrees =
    !isSame && !stated.isPublished && stated.revision === undefined && agreesWith(stated, stored, rules);
  if (agrees && !(await mustRecord(stated, filed, stored, lookup, rules)))
    return finish(toUnchanged(stored, found.revision));
  const base = await findBase(stated, filed, lookup, rules);
  const update = { stated, stored, revision: found.revision, revisions, rules };
  return finish('text' in base ? leaveAlone(update, base) : await updatePlan(update, base));
}

/** Whether files that change no value of a stored plan may still have to change its record. */
async function mustRecord(
  stated: StatedPlan,
  filed: Plan | undefined,
  stored: Plan,
  lookup: Lookup,
  rules: Rules,
): Promise<boolean> {
  if (stated.sync !== undefined) return !stated.sync.isRecorded;
  if (filed === undefined || stated.revision !== undefined) return false;
  // Such files may have thousands of large plans without a record, and finding their edits would take a request each.
  if ((stated.isPublished || stated.whole) && !lookup.found.readSources?.()) return false;
  const record = await lookup.readRecord(filed, rules);
  if ('text' in record) return false;
  return takesOverEdit(record, toWriter(stated, filed, rules.subject), toDigests(filed), toDigests(stored));
}

/** Returns what the files are compared with, or why the stored plan must stay as it is. */
async function findBase(
  stated: StatedPlan,
  filed: Plan | undefined,
  lookup: Lookup,
  rules: Rules,
): Promise<Base | Note> {
  if (stated.revision !== undefined) {
    const stored = { plan: await lookup.readPlan(), revision: lookup.found.revision };
    return await findExportedBase(stated.revision, stored, lookup.revisions, rules);
  }
  if (stated.isPublished && isCleanCmsImport(await lookup.readNewest())) return { kind: 'unedited' };
  const record = await lookup.readRecord(filed, rules);
  if (!('text' in record)) return { kind: 'recorded', record };
  if (!rules.overwrites) return record;
  // Without a history, every value may be an edit, and `--overwrite` replaces those. A history that only lags will show
  // more later, but a sync needs a record at once, to know its plans.
  const isProvisional = record === historyUnavailable && stated.sync === undefined;
  return {
    kind: 'recorded',
    record: toRecord({ source: findSource(await lookup.readPlan()) }),
    isProvisional,
  };
}

/** A sheet that could not create a plan is not the next version of the one that has. */
async function listSheets(
  stated: StatedPlan,
  filed: Plan | undefined,
  lookup: Lookup,
): Promise<Pick<Decision, 'sheets'>> {
  if (stated.sync !== undefined || stated.isPublished) return {};
  const { sheet } = toWriter(stated, filed, undefined);
  const isNext = filed !== undefined && sheet !== undefined;
  return { sheets: isNext ? [sheet, readOrigin(await lookup.readSources()).sheet] : [sheet] };
}

/** Decides about a plan that the files may not change. The reason is reported only if they would change it. */
function leaveAlone({ stated, stored, revision, rules }: Update, reason: Note): Decision {
  const { plan, cells, missing } = mergeStated(stated, stored, rules);
  const isComplete = missing.length === 0 && cells.every(({ isIgnored }) => stated.isEdit && isIgnored);
  // A later sync can store the record of a plan that is in its source already.
  const isAdopted = stated.sync !== undefined && !stated.sync.isMember;
  return isComplete && !isAdopted && plan !== undefined && areSamePlans(plan, stored)
    ? { ...toUnchanged(stored, revision), cells }
    : { ...toKept(stored, [], reason), held: plan };
}

function addLackingColumns(decision: Decision, stated: StatedPlan, former: Plan): Decision {
  const lackingColumns = decision.plan && stated.listLackingColumns?.(former, decision.plan);
  return lackingColumns?.length ? { ...decision, lackingColumns } : decision;
}

/** Whether a stored plan has all that the file states, and no other benefits or rates. */
export function agreesWith(stated: StatedPlan, stored: Plan, rules: StatedRules): boolean {
  const { plan, cells, missing } = mergeStated(stated, stored, rules);
  return plan !== undefined && cells.length + missing.length === 0 && areSamePlans(plan, stored);
}

/** Reads the parts of a stored plan when they are first needed. */
class Lookup {
  readonly found: FoundPlan;
  readonly revisions: Revisions;
  readonly #objectId: string;
  #newest: Promise<NewestPlan> | undefined;
  #plan: Plan | undefined;

  constructor(objectId: string, found: FoundPlan, revisions: Revisions) {
    this.#objectId = objectId;
    this.found = found;
    this.revisions = revisions;
  }

  readNewest(): Promise<NewestPlan> {
    this.#newest ??= this.revisions.readNewest(this.#objectId, this.found.revision);
    return this.#newest;
  }

  async readPlan(): Promise<Plan> {
    this.#plan ??= this.found.read?.() ?? (await this.readNewest()).plan;
    return this.#plan;
  }

  async readSources(): Promise<string> {
    return this.found.readSources?.() ?? (await this.readNewest()).sources ?? '';
  }

  async readRecord(filed: Plan | undefined, { subject }: Rules): Promise<FileRecord | Note> {
    const record = parseRecord(await this.readSources());
    if (record !== undefined) return record;
    // Digests are kept for each object, so the merge can reuse those of this one.
    const newest = { ...(await this.readNewest()), plan: await this.readPlan() };
    return await deriveRecord(newest, this.revisions, subject, filed && toDigests(filed));
  }
}
