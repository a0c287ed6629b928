/**
 * Carries out the decisions of an import in batches, several at a time. Each write is conditional on the revision that
 * was compared. So after an interruption, a second run writes the rest.
 */

import { setImmediate, setTimeout } from 'node:timers/promises';
import { groupVariants } from '../../files/plans/adjacent-variants.ts';
import { isWritten } from '../../files/plans/decision.ts';
import type { Step } from '../../files/plans/steps.ts';
import { mapAhead } from '../../src/lib/map-ahead.ts';
import { type DoneStep, type Transactions, toUnit, type WriteUnit } from './transactions.ts';

/** While the API commits one batch, the next ones are on their way. */
const batchesAtOnce = 3;
/** How long a plan waits for others to share its transaction, if the file comes slowly, as from a pipe. */
const gatherMs = 250;
/** Limits the memory of the plans that wait for a child of another plan, by their length as JSON. */
const maxWaitingLength = 32_000_000;

interface Sent {
  readonly unit: WriteUnit;
  readonly done: readonly DoneStep[];
}

/**
 * Yields each step once it is carried out. A plan comes last if another plan still had one of its children, because a
 * later line may remove the child from that one.
 */
export async function* writeSteps(
  steps: AsyncIterable<Step>,
  transactions: Transactions,
): AsyncGenerator<DoneStep> {
  const written = new Set<string>();
  const finish = (done: readonly DoneStep[]): readonly DoneStep[] => {
    for (const step of done)
      if (step.kind === 'decision' && step.refusal === undefined && isWritten(step.decision))
        written.add(step.decision.objectId);
    return done;
  };
  const waiting = new Set<Sent>();
  let waitingLength = 0;
  for await (const sent of sendAll(steps, transactions)) {
    if (listOwners(sent).length === 0 || waitingLength > maxWaitingLength) yield* finish(sent.done);
    else {
      waiting.add(sent);
      waitingLength += sent.unit.length;
    }
  }
  for (let before = 0; waiting.size !== before;) {
    before = waiting.size;
    for (const sent of waiting) {
      if (!listOwners(sent).every((owner) => written.has(owner))) continue;
      waiting.delete(sent);
      // In a dry run, the other plan still has the child.
      const { unit } = sent;
      yield* finish(transactions.isDryRun ? unit.steps : (await transactions.commit([unit])).flat());
    }
  }
  for (const { done } of waiting) yield* done;
}

const listOwners = ({ done }: Sent): string[] =>
  done.flatMap((step) => (step.refusal?.problem.errors ?? []).flatMap(({ owner }) => owner ?? []));

async function* sendAll(steps: AsyncIterable<Step>, transactions: Transactions): AsyncGenerator<Sent> {
  let earlier: Promise<void> = Promise.resolve();
  async function send(batch: readonly WriteUnit[]): Promise<Sent[]> {
    // Without a turn of the event loop, a run of unchanged plans would block Ctrl-C and the progress bar.
    const turn = batch[0]?.followsDeletion ? earlier : setImmediate();
    const committed = turn.then(() => transactions.commit(batch));
    earlier = Promise.allSettled([earlier, committed]).then(() => {});
    const done = await committed;
    return batch.map((unit, at) => ({ unit, done: done[at] ?? [] }));
  }
  for await (const batch of mapAhead(toBatches(steps, transactions), batchesAtOnce, send)) yield* batch;
}

/** A plan that follows its deletion begins a new batch. */
async function* toBatches(
  steps: AsyncIterable<Step>,
  transactions: Transactions,
): AsyncGenerator<WriteUnit[]> {
  const groups = groupVariants(steps, () => transactions.keepsVariantsTogether);
  let batch: WriteUnit[] = [];
  let due: Promise<undefined> | undefined;
  for (;;) {
    const next = groups.next();
    if (batch.length > 0 && (await Promise.race([next, due])) === undefined) {
      yield batch;
      batch = [];
    }
    const { done, value } = await next;
    if (done) break;
    const unit = toUnit(Array.isArray(value) ? value : [value]);
    if (batch.length > 0 && (unit.followsDeletion || !transactions.fit([...batch, unit]))) {
      yield batch;
      batch = [];
    }
    if (batch.length === 0) due = setTimeout(gatherMs, undefined, { ref: false });
    batch.push(unit);
  }
  if (batch.length > 0) yield batch;
}
