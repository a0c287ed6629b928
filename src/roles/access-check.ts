import { delay } from '../lib/delay.ts';
import { toReason } from '../lib/error-reason.ts';
import type { Logger } from '../lib/log.ts';

/** Something that a new API process tries before it becomes ready. */
export interface Dependency {
  /** Capitalized, because messages begin with it, as in "The identity provider has not answered yet." */
  readonly name: string;
  /**
   * Resolves with undefined if the dependency works, and with the reason if an operator must act. Rejects during an
   * outage. The reason names no host or user, because `/readyz` needs no token.
   */
  findRefusal(): Promise<string | undefined>;
}

/*
 * Keeps a process with wrong settings from replacing healthy ones. For each dependency:
 *
 *   untried ── it works, or has an outage ──► passed
 *      └────── it refuses ──► refused ── it works ──► passed
 *
 * A dependency that has refused the process does not pass by having an outage. Otherwise, one lost packet would make
 * the misconfigured process ready. What has passed is never tried again: a later refusal hits all processes alike, and
 * they should go on serving what they can.
 */
export class AccessCheck {
  readonly #logger: Logger;
  /** Each dependency that has not passed → why it refuses this process, or undefined if it has not answered yet. */
  readonly #reasons: Map<Dependency, string | undefined>;

  constructor(dependencies: readonly Dependency[], logger: Logger) {
    this.#logger = logger;
    this.#reasons = new Map(dependencies.map((dependency) => [dependency, undefined]));
  }

  /** Why the process is not ready; undefined once every dependency has passed. */
  get refusal(): string | undefined {
    const reasons = [...this.#reasons].map(([{ name }, reason]) => reason ?? `${name} has not answered yet.`);
    return reasons.length === 0 ? undefined : [...new Set(reasons)].join(' ');
  }

  /** Resolves when every dependency has passed, or `signal` is aborted. */
  async run(everyMs: number, signal: AbortSignal): Promise<void> {
    const untilPassed = async (dependency: Dependency) => {
      while (!signal.aborted && !(await this.#passes(dependency))) await delay(everyMs, signal);
    };
    await Promise.all([...this.#reasons.keys()].map(untilPassed));
  }

  async #passes(dependency: Dependency): Promise<boolean> {
    const { name } = dependency;
    const before = this.#reasons.get(dependency);
    const reason = await dependency.findRefusal().catch((error) => {
      if (before !== undefined) return `${name} refused this process earlier, and is unavailable now.`;
      this.#logger.warn({ dependency: name, reason: toReason(error) }, 'access not checked, starting anyway');
      return undefined;
    });
    if (reason === undefined) {
      this.#reasons.delete(dependency);
      return true;
    }
    if (reason !== before) this.#logger.error({ reason }, 'access refused, not ready');
    this.#reasons.set(dependency, reason);
    return false;
  }
}
