import type { Finding } from '../../../files/plans/layout.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';

const maxExamples = 10;

/** Collects what is missing from an import, so that each kind of gap is reported once. */
export class Gaps {
  readonly #examples = new Map<string, Set<string>>();
  readonly #notes = new Set<string>();

  /** @param kind a plural, such as "Plans without rates in rates.csv" */
  add(kind: string, example: string): void {
    getOrAdd(this.#examples, kind, () => new Set()).add(example);
  }

  /** Like `add`, but for information rather than missing data. */
  note(kind: string, example: string): void {
    this.#notes.add(kind);
    this.add(kind, example);
  }

  list(): Finding[] {
    return [...this.#examples].map(([kind, all]) => {
      const examples = [...all].slice(0, maxExamples);
      if (all.size > maxExamples) examples.push('…');
      const text = `${kind} (${all.size.toLocaleString('en-US')}): ${examples.join('; ')}.`;
      return { kind: this.#notes.has(kind) ? 'note' : 'gap', text };
    });
  }
}
