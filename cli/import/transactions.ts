/** Sends a batch of an import's plans, so that a plan that the API refuses does not affect the others. */

import type { DecisionStep } from '../../files/plans/adjacent-variants.ts';
import { type Decision, isWritten } from '../../files/plans/decision.ts';
import type { Step } from '../../files/plans/steps.ts';
import { heldReason } from '../../files/plans/whole-plan.ts';
import { Batcher, type Unit } from '../../files/writes/batcher.ts';
import type { Problem } from '../../files/writes/problem.ts';
import type { Send } from '../../files/writes/send.ts';
import {
  type Answer,
  type Fault,
  type Item,
  type Terms,
  toWrite,
  type Write,
} from '../../files/writes/transact.ts';
import { toText } from './plan-text.ts';

export interface Refusal {
  readonly problem: Problem;
  /** Whether the only reason is that another variant of the plan was refused. */
  readonly isHeld?: boolean;
}

/** A step, with the API's answer if it was sent. */
export type DoneStep = Step & { readonly item?: Item; readonly refusal?: Refusal };

/** The steps whose writes are stored together or not at all, such as those about one plan's variants. */
export interface WriteUnit extends Unit {
  readonly steps: readonly Step[];
  readonly length: number;
  readonly followsDeletion: boolean;
}

const listWritten = (steps: readonly Step[]): DecisionStep[] =>
  steps.filter((step) => step.kind === 'decision').filter(({ decision }) => isWritten(decision));

/** Every step gets an entry in `objectIds`, even without a write. That limits the steps of a batch, and so its memory. */
export function toUnit(
  steps: readonly Step[],
  convert = ({ decision }: DecisionStep): Write => toWrite(decision),
): WriteUnit {
  const written = listWritten(steps);
  return {
    steps,
    objectIds: steps.map((step) => (step.kind === 'decision' ? step.decision.objectId : '')),
    length: written.reduce((sum, { decision: { plan } }) => sum + (plan ? toText(plan).length : 0), 0),
    followsDeletion: written.some(({ json }) => json?.followsDeletion),
    read: async () => written.map(convert),
  };
}

export interface Access {
  /** Whether the token may read plans. If not, only the API can tell that a plan is stored already. */
  readonly isReadable: boolean;
  readonly replace?: boolean | undefined;
  readonly overwrite?: boolean | undefined;
}

/** JSON has the whole plan, so it can replace one that the token may not read, if that is asked for or can erase no edit. */
const replacesUnread = ({ json }: DecisionStep, { isReadable, replace, overwrite }: Access): boolean =>
  !isReadable &&
  replace === true &&
  json !== undefined &&
  (overwrite === true || json.revision !== undefined);

type Answers = Map<WriteUnit, Answer>;

export class Transactions {
  readonly #send: Send;
  readonly #terms: Terms;
  readonly #access: Access;
  readonly #say: (text: string) => void;
  readonly #batcher = new Batcher({ fillsUp: true });

  constructor(send: Send, terms: Terms, access: Access, say: (text: string) => void) {
    this.#send = send;
    this.#terms = terms;
    this.#access = access;
    this.#say = say;
  }

  get isDryRun(): boolean {
    return this.#terms.isDryRun === true;
  }

  /** Without a comparison, a variant that is stored already would hold up the new ones. */
  get keepsVariantsTogether(): boolean {
    return this.#access.isReadable;
  }

  fit(units: readonly WriteUnit[]): boolean {
    return this.#batcher.take(units).length === units.length;
  }

  /** Returns the steps of each unit, with their answers. */
  async commit(units: readonly WriteUnit[]): Promise<DoneStep[][]> {
    // A dry run has not deleted the plan, so it cannot try to create it again.
    const due = units.filter(
      (unit) => listWritten(unit.steps).length > 0 && !(this.isDryRun && unit.followsDeletion),
    );
    // A replacement without a comparison takes a line with a revision to mean a stored plan, so that it revives no
    // deleted one.
    const answers: Answers = new Map();
    const replacesBlindly = this.#access.replace && !this.#access.isReadable;
    for (const unit of replacesBlindly ? due : [])
      for (const {
        decision: { kind, objectId },
        json,
      } of listWritten(unit.steps))
        if (kind === 'new' && json?.revision)
          answers.set(unit, { items: [], faults: [{ objectId, detail: '', revision: json.revision }] });
    await this.#sendAll(
      due.filter((unit) => !answers.has(unit)),
      this.#terms,
      answers,
    );
    await this.#compareOrReplace(answers);
    return await Array.fromAsync(units, async (unit) => {
      const answer = answers.get(unit);
      const written = listWritten(unit.steps);
      if (!answer?.isTooLarge || written.length === 1)
        return shareStatus(unit.steps.map((step) => withAnswer(step, answer, this.#access)));
      const { label } = written[0]?.decision ?? {};
      this.#say(`Warning: ${label} is too large for a transaction, so its variants are written one by one.`);
      return (await this.commit(unit.steps.map((step) => toUnit([step])))).flat();
    });
  }

  async #sendAll(units: readonly WriteUnit[], terms: Terms, answers: Answers = new Map()): Promise<Answers> {
    const open = new Set(units);
    const unclear: WriteUnit[] = [];
    while (open.size > 0) {
      const batch = this.#batcher.take(open);
      const { ended, ...answer } = await this.#batcher.commit(this.#send, batch, terms);
      for (const [unit, faults] of ended) {
        open.delete(unit);
        answers.set(unit, { ...answer, faults });
        if (batch.length > 1 && faults.some(({ revision }) => revision === undefined)) unclear.push(unit);
      }
    }
    // The status of a refused batch may be about another plan, and so may the refusal itself.
    for (const unit of unclear) await this.#sendAll([unit], terms, answers);
    return answers;
  }

  /**
   * Sends the plans again that were decided as new, but are stored. Some may replace the stored plan. For the others, a
   * dry run shows whether they are identical to it.
   */
  async #compareOrReplace(answers: Answers): Promise<void> {
    const [replaced, compared] = [new Map<WriteUnit, WriteUnit>(), new Map<WriteUnit, WriteUnit>()];
    for (const [unit, { faults }] of answers) {
      const written = listWritten(unit.steps);
      const findRevision = ({ objectId, kind }: Decision) =>
        kind === 'new' ? faults.find((fault) => fault.objectId === objectId)?.revision : undefined;
      if (written.some(({ decision }) => findRevision(decision) === undefined)) continue;
      const replaces = written.every((step) => replacesUnread(step, this.#access));
      const again = toUnit(written, ({ decision, json }) => ({
        action: 'put',
        objectId: decision.objectId,
        revision: (replaces ? json?.revision : undefined) ?? findRevision(decision) ?? 0,
        marks: [json?.revision ? 'edited' : 'imported'],
        // The API completes a brief plan from the stored one.
        ...(decision.plan && { plan: json?.input ?? decision.plan }),
      }));
      (replaces ? replaced : compared).set(unit, again);
    }
    const results = await this.#sendAll([...replaced.values()], this.#terms);
    await this.#sendAll([...compared.values()], { ...this.#terms, isDryRun: true }, results);
    for (const [unit, again] of [...replaced, ...compared]) {
      const answer = results.get(again);
      const isUnchanged = (id: string) =>
        answer?.items.some((item) => item.objectId === id && item.outcome === 'unchanged');
      if (answer !== undefined && (replaced.has(unit) || again.objectIds.every(isUnchanged)))
        answers.set(unit, answer);
    }
  }
}

/** Gives the variants that are held back the status of the one that the API has refused. */
function shareStatus(steps: DoneStep[]): DoneStep[] {
  const status = steps.find(({ refusal }) => refusal && !refusal.isHeld)?.refusal?.problem.status;
  if (status === undefined) return steps;
  const problem = { status, detail: `${heldReason}.` };
  return steps.map((step) => (step.refusal?.isHeld ? { ...step, refusal: { problem, isHeld: true } } : step));
}

function withAnswer(step: Step, answer: Answer | undefined, access: Access): DoneStep {
  if (answer === undefined || step.kind !== 'decision' || !isWritten(step.decision)) return step;
  const { decision } = step;
  const { objectId } = decision;
  const item = answer.items.find((each) => each.objectId === objectId);
  if (item !== undefined) return { ...step, item };
  const faults = answer.faults.filter((fault) => fault.objectId === objectId);
  const [first] = faults;
  if (first === undefined)
    return { ...step, refusal: { problem: { status: 409, detail: `${heldReason}.` }, isHeld: true } };
  if (decision.kind === 'deleted' && first.revision === undefined && answer.problem?.status === 404)
    return { ...step, item: { objectId, outcome: 'unchanged', revision: 0 } };
  const problem = first.revision === undefined ? toProblem(faults, answer) : explainConflict(step, access);
  return { ...step, refusal: { problem } };
}

const tooLargeForTransaction =
  'The plan is too large for a transaction, which takes 2 MiB unless a proxy allows less. If BODY_BYTES allows the plan, send it to POST /v1/imports.';

/** Returns the problem of one write, with pointers into its plan. */
function toProblem(faults: readonly Fault[], { problem, isTooLarge }: Answer): Problem {
  if (isTooLarge) return { ...problem, status: 413, detail: tooLargeForTransaction };
  const errors = faults.flatMap(({ error, owner }) =>
    error?.pointer.startsWith('/plan/')
      ? { ...error, pointer: error.pointer.slice('/plan'.length), ...(owner && { owner }) }
      : [],
  );
  const detail = errors.length > 0 ? 'The plan was refused.' : (faults[0]?.detail ?? '');
  return { status: 413, ...problem, detail, errors };
}

function explainConflict(step: DecisionStep, access: Access): Problem {
  const { decision, json } = step;
  if (
    decision.revision !== undefined ||
    json?.revision === 0 ||
    json?.followsDeletion ||
    replacesUnread(step, access)
  )
    return {
      status: 412,
      type: 'urn:planbase:problem:precondition-failed',
      detail:
        'The stored plan does not have the revision that the import expected. Check who has changed it.',
    };
  const remedy =
    access.replace && !access.isReadable
      ? 'To keep its edits, --replace needs the scope plans:read. Without that, only JSON with --overwrite replaces it.'
      : 'To replace it, add --replace.';
  return {
    status: 409,
    type: 'urn:planbase:problem:already-exists',
    detail: `The plan is already stored with different values. ${remedy}`,
  };
}
