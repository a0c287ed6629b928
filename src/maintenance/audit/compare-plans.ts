import { isDeepStrictEqual } from 'node:util';
import { type PlanDocument, planDocuments } from '../../es/documents.ts';
import type { Stored } from '../../es/stored-documents.ts';
import { inGroups } from '../../lib/groups.ts';
import type { Store } from '../../store/connection.ts';
import { type PlanState, readPlanStates } from '../../store/indexing/audit.ts';
import { readManyIndexing } from '../../store/reads.ts';
import type { Finding, Kind } from './finding.ts';
import type { IndexReader } from './index-reader.ts';
import type { RecheckResult } from './recheck.ts';

/** Maximum number of documents in one request. A document has at most a few kilobytes. */
const batchDocuments = 1_000;

/**
 * Compares the expected documents of these plans with those in the index. Skips plans that are not indexed yet, those
 * that the index has rejected, and those that change during the check. Returns the plans that differ.
 */
export async function comparePlans(
  store: Store,
  reader: IndexReader,
  states: readonly PlanState[],
): Promise<RecheckResult<string>[]> {
  const expected = states
    .filter(({ state }) => state === 'searchable')
    .flatMap((state) => planDocuments(state).map((document) => ({ state, document })));
  const findings: Finding[] = [];
  for (const batch of inGroups(expected, batchDocuments)) {
    const found = await reader.read(
      batch.map(({ state, document }) => ({ id: document.id, routing: state.plan })),
    );
    findings.push(...batch.flatMap(({ state, document }, i) => toFinding(state, document, found[i]) ?? []));
  }
  const byPlan = Map.groupBy(findings, ({ plan }) => plan);
  const now = await readManyIndexing(store, [...byPlan.keys()]);
  return states.flatMap(({ plan, revision }) => {
    const found = byPlan.get(plan);
    const { state, committed } = now.get(plan) ?? {};
    const isUnchanged = state === 'searchable' && committed === Number(revision);
    return found !== undefined && isUnchanged ? [{ flagged: plan, findings: found }] : [];
  });
}

/** Reads the current state of these plans, and compares them again. */
export async function* comparePlansAgain(
  store: Store,
  reader: IndexReader,
  plans: readonly string[],
): AsyncGenerator<RecheckResult<string>> {
  for (let from = 0; from < plans.length;) {
    const states = await readPlanStates(store, plans.slice(from));
    yield* await comparePlans(store, reader, states);
    from += states.length;
  }
}

function toFinding(state: PlanState, document: PlanDocument, found: Stored | undefined): Finding | undefined {
  const kind = findKind(state, document, found);
  if (kind === undefined) return undefined;
  return {
    kind,
    plan: state.plan,
    objectId: document.id,
    routing: state.plan,
    expected: state.revision,
    found: found?.version,
  };
}

function findKind(
  { plan, revision }: PlanState,
  document: PlanDocument,
  found: Stored | undefined,
): Kind | undefined {
  if (found === undefined) return 'missing';
  if (found.version < Number(revision)) return 'stale';
  if (found.version > Number(revision)) return 'ahead';
  // Check the routing, too: a read by ID also finds another plan's document with that ID on the same shard.
  if (found.routing !== plan) return 'differs';
  return isDeepStrictEqual(found.source, document.source) ? undefined : 'differs';
}
