/**
 * Finds the confirmed writes that Redis has lost, unless their values are back or an operator has accepted the loss.
 */

import type { Engines } from '../../engines.ts';
import { getDocument, type HistoryDocument, type HistorySummary } from '../../es/history-index.ts';
import { readSummaries } from '../../es/history-links.ts';
import { isQualified } from '../../keys.ts';
import { inGroups } from '../../lib/groups.ts';
import { canonical } from '../../lib/json/canonical.ts';
import { mergePlans } from '../../plan/document/merge.ts';
import { mergeSources } from '../../plan/merge-sources.ts';
import type { Plan } from '../../plan/types.ts';
import { findKey } from '../../store/holders.ts';
import { readRevision } from '../../store/indexing/history.ts';
import { readIndexingByKey, readManyIndexing, readPlan, readSources } from '../../store/reads.ts';
import type { Lost } from '../backup/recover.ts';
import { type Branch, findBranches } from './branches.ts';
import { groupByPlan, type RecordedPlan } from './recorded-plans.ts';
import type { Survey } from './survey.ts';

export interface Loss extends Lost {
  /**
   * - `writable`: only repairs, which change no values, came after the lost write, so it is safe to write back.
   * - `overtaken`: somebody has written the plan since, without having seen the lost write.
   * - `doubtful`: the plan is gone, and the history may lack a deliberate deletion.
   * - `deletion`: the plan was deleted, and is back.
   */
  readonly kind: 'writable' | 'overtaken' | 'doubtful' | 'deletion';
  /** False if the apparent loss could also be explained by a gap in the history. */
  readonly isProven: boolean;
  readonly branch: Branch;
  /** The plan in the store. */
  readonly present: Plan | undefined;
  /**
   * For an `overtaken` loss, the stored plan merged with the lost values, or the lost plan if they cannot be merged.
   */
  readonly merged?: Plan;
  /** The record of sources that belongs to `merged`; undefined if the stored one does. */
  readonly mergedSources?: string | undefined;
}

type Proof = Pick<Survey, 'chain' | 'gap'>;

/** Plans that are read and written at the same time. */
export const pagePlans = 50;
/** Maximum number of a plan's later writes to compare with a lost one, to see whether somebody has repeated it. */
const maxRivals = 20;

/**
 * Yields the losses of the plans in `survey.suspects`. A plan's losses share a page, newest first. Throws `Failure`.
 */
export async function* findLosses(
  engines: Engines,
  survey: Survey,
  signal: AbortSignal,
): AsyncGenerator<Loss[]> {
  for (const plans of inGroups(survey.suspects, pagePlans)) {
    signal.throwIfAborted();
    yield await readLosses(engines, survey, plans);
  }
}

/**
 * Returns the losses of the plans with up to `pagePlans` IDs or keys, in all organizations. Throws `Failure`.
 *
 * @param backedUp revisions of these plans that the history may lack
 */
export async function readLosses(
  engines: Engines,
  proof: Proof,
  ids: readonly string[],
  backedUp: readonly HistoryDocument[] = [],
): Promise<Loss[]> {
  // Read the store after the history, so that a write made in between cannot seem to be lost.
  const recorded = [...backedUp, ...(await readSummaries(engines.search, ids))];
  const losses: Loss[] = [];
  for (const page of inGroups(groupByPlan(recorded), pagePlans)) {
    const found = await Promise.all(
      page.map((revisions) => readLossesOfPlan(engines, proof, revisions, backedUp)),
    );
    losses.push(...found.flat());
  }
  return losses;
}

async function readLossesOfPlan(
  engines: Engines,
  proof: Proof,
  { id, org, lastKey, revisions }: RecordedPlan,
  backedUp: readonly HistoryDocument[],
): Promise<Loss[]> {
  const { store } = engines;
  const read: Read = async (revision) =>
    (await readDocument(engines, id, revision)) ?? backedUp.find((each) => each.revision === revision);
  const presentKey = await findKey(store, org, id);
  const isKnown = (await readIndexingByKey(store, { org, all: false }, presentKey)) !== undefined;
  // A plan that is gone gets its qualified key back, which leaves the bare one to the organization that had it.
  const key = !isKnown && isQualified(lastKey) ? lastKey : presentKey;
  const stored = (await readManyIndexing(store, [key])).get(key)?.committed ?? 0;
  const branches = findBranches(await withNewest(revisions, stored, read), stored, proof.chain.wasSkipped);
  if (branches.length === 0) return [];
  const present = toPlan(await readPlan(store, { org, all: false }, id));
  const sources = await readSources(store, { key });
  const losses = await Promise.all(
    branches.map((branch) => judge(branch, { key, stored, present, sources, read }, proof)),
  );
  return losses.filter((loss) => loss !== undefined);
}

type Read = (revision: number) => Promise<HistoryDocument | undefined>;

async function readDocument({ store, search }: Engines, plan: string, revision: number) {
  const change = await readRevision(store, { org: undefined, all: true }, plan, `${revision}`);
  if (change !== undefined && change !== 'hidden') return change;
  return await getDocument(search, { plan, org: undefined }, `${revision}`);
}

/** Adds the revisions that lead to the stored one, and that searches of the history do not find yet. */
async function withNewest(recorded: readonly HistorySummary[], stored: number, read: Read) {
  const revisions = new Map(recorded.map((each) => [each.revision, each]));
  for (let next = stored; next > 0 && !revisions.has(next);) {
    const found = await read(next);
    if (found === undefined) break;
    const { body: _, ...summary } = found;
    revisions.set(next, summary);
    next = found.base ?? 0;
  }
  return [...revisions.values()];
}

const toPlan = (found: { readonly body?: string } | undefined): Plan | undefined =>
  found?.body ? JSON.parse(found.body) : undefined;

/** What the store has of a plan. */
interface InStore {
  readonly key: string;
  readonly stored: number;
  readonly present: Plan | undefined;
  readonly sources: string | undefined;
  readonly read: Read;
}

/**
 * Classifies the loss of a branch: a series of lost writes to one plan, each based on the one before. Returns undefined
 * if nothing of the branch is missing.
 */
async function judge(
  branch: Branch,
  { key, stored, present, sources, read }: InStore,
  { chain, gap }: Proof,
): Promise<Loss | undefined> {
  const { last, newest, fork, rivals, isOvertaken } = branch;
  const document: HistoryDocument | undefined =
    last.operation === 'delete' ? last : await read(last.revision);
  if (document === undefined) return undefined;
  const lost = toPlan(document);
  const isProven = stored > 0 || isOvertaken || chain.isSkippedSince(newest, 0);
  const found = { document, key, stored: `${stored}`, isProven, branch, present };
  if (lost === undefined) {
    // A plan that somebody has created since is not the one that was deleted.
    const isAnother = rivals.some(({ operation }) => operation === 'create');
    return present === undefined || (isOvertaken && isAnother) ? undefined : { ...found, kind: 'deletion' };
  }
  if (hasValues(present, undefined, lost)) return undefined;
  if (!isOvertaken) {
    // If the history has had a gap since the loss, the plan may have been recovered and deleted in that gap.
    return { ...found, kind: stored > 0 || chain.isSkippedSince(newest, gap) ? 'writable' : 'doubtful' };
  }
  const isCreation = branch.writes.at(-1)?.operation === 'create';
  const forked = fork === undefined || isCreation ? undefined : await read(fork);
  const before = toPlan(forked);
  if (hasValues(present ?? before, before, lost)) return undefined;
  for (const { revision } of rivals.slice(0, maxRivals))
    if (hasValues(toPlan(await read(revision)), before, lost)) return undefined;
  const overtaken = { ...found, kind: 'overtaken' } as const;
  if (before === undefined || present === undefined)
    return { ...overtaken, merged: lost, mergedSources: document.sources ?? '' };
  return {
    ...overtaken,
    merged: mergePlans(before, present, lost).plan,
    mergedSources: mergeSources(forked?.sources, document.sources, sources),
  };
}

/** Whether a plan has every value that was changed from `before` to `lost`. Without `before`, that is all of them. */
function hasValues(plan: Plan | undefined, before: Plan | undefined, lost: Plan): boolean {
  if (plan === undefined) return false;
  if (before === undefined) return canonical(plan) === canonical(lost);
  const { plan: merged, conflicts } = mergePlans(before, lost, plan);
  return conflicts.length === 0 && canonical(merged) === canonical(plan);
}
