/**
 * Finds the spans of time that the history cannot vouch for. A write that Redis loses before it has reached the history
 * leaves no trace in either, so no check can find it. All times are microseconds since 1970, as revisions are.
 */
import type { Commit } from '../../es/history-links.ts';

/** A commit of the history, and whether it is on the chain (`chain.ts`), which means that the store has kept it. */
interface Step extends Pick<Commit, 'revision' | 'previous'> {
  readonly isOnChain: boolean;
}

export interface Span {
  /** 0 if the span has no known beginning. */
  readonly from: number;
  readonly until: number;
  /**
   * - `rollback`: the history has lost writes that lead up to this span, and may lack those that followed them.
   * - `restart`: Redis was started at the end of the span. Nothing shows whether it came back with all its writes.
   * - `gap`: the history itself may lack revisions.
   */
  readonly cause: 'rollback' | 'restart' | 'gap';
}

interface Times {
  readonly now: number;
  /** The beginning of the second in which Redis was started; undefined if Redis does not tell. */
  readonly started: number | undefined;
  /** The history may lack revisions up to this time; 0 if it lacks none. */
  readonly gap: number;
}

const secondUs = 1_000_000;

export class UncheckedSpans {
  readonly #times: Times;
  readonly #rollbacks: Span[] = [];
  /** The commit that was added last. */
  #newer: Step | undefined;
  /** The span of the lost commits that are being added, whose beginning can still move back. */
  #open: Span | undefined;
  #lastBeforeStart: number | undefined;

  constructor(times: Times) {
    this.#times = times;
  }

  /** Adds the commit with the next lower revision. */
  add(step: Step): void {
    const { revision, isOnChain } = step;
    const { now, started = 0 } = this.#times;
    if (revision < started) this.#lastBeforeStart ??= revision;
    if (this.#open === undefined) {
      if (!isOnChain) this.#open = { from: revision, until: this.#newer?.revision ?? now, cause: 'rollback' };
    } else {
      // Organizations take turns in the history, so it can lack a lost commit and have a later one. And a commit seems
      // to be later than the end of its span if Redis' clock was ahead.
      if (this.#newer?.previous !== revision || this.#open.from >= this.#open.until)
        this.#open = { ...this.#open, from: revision };
      if (isOnChain) {
        this.#rollbacks.push(this.#open);
        this.#open = undefined;
      }
    }
    this.#newer = step;
  }

  /** Returns the spans, in the order of their ends. */
  list(): Span[] {
    const { started, gap } = this.#times;
    const spans = [...this.#rollbacks];
    if (this.#open !== undefined)
      spans.push(this.#newer?.previous === 0 ? this.#open : { ...this.#open, from: 0 });
    const last = this.#lastBeforeStart;
    if (started !== undefined && last !== undefined) {
      const isCovered = spans.some(({ from, until }) => from <= last && started <= until);
      if (!isCovered) spans.push({ from: last, until: started + secondUs, cause: 'restart' });
    }
    if (gap > 0) spans.push({ from: 0, until: gap, cause: 'gap' });
    return spans.sort((a, b) => a.until - b.until);
  }
}

const causes = {
  rollback: 'Redis lost writes, and the history may lack the last of them. Have clients resend their writes.',
  restart: 'Redis was started. If it came back with older data, have clients resend their writes.',
  gap: 'The history may lack revisions, because some were erased, lost, or restored from a backup.',
} as const;

export const blindSpot = 'A write that Redis lost before it reached the history cannot be found.';

/** Returns the lines with which `recover` and `doctor` say what they could not check. */
export function describeUnchecked(spans: readonly Span[]): string[] {
  const advice = 'have clients resend what they wrote between the last write that it kept and its return.';
  if (spans.length === 0) return [blindSpot, `If you know that Redis went back to older data, ${advice}`];
  return [
    `${blindSpot} So these times cannot be checked:`,
    ...spans.map(({ from, until, cause }) => {
      const end = toTime(Math.ceil(until / 1_000));
      const time = from === 0 ? `Before ${end}` : `From ${toTime(Math.floor(from / 1_000))} to ${end}`;
      return `  ${time}: ${causes[cause]}`;
    }),
    `If you know that Redis went back at another time, ${advice}`,
  ];
}

const toTime = (ms: number): string => new Date(ms).toISOString();
