/** Collects the rows of an insurer's files in two bytes each, and stores each distinct list once. */
import type { DrugLists } from '../../../src/plan/types.ts';
import type { Terms } from './lists.ts';

const flags = ['needsPriorAuthorization', 'needsStepTherapy', 'hasQuantityLimit'] as const;

/** As in `DrugLists`. */
const maxDrugs = 50_000;
const maxTerms = 2_000;

export class ListBuilder {
  /** The drugs and terms are numbered as they arrive; the terms from 1. */
  readonly #drugs = new Map<number, number>();
  readonly #positions = new Map<string, number>();
  readonly #terms: Terms[] = [];
  readonly #plans = new Map<string, Uint16Array>();

  /** Returns false, and adds nothing, if there are more drugs or terms than can be stored. */
  add(planId: string, rxcui: number, terms: Terms): boolean {
    const at = this.#drugs.get(rxcui) ?? this.#drugs.size;
    if (at >= maxDrugs || this.#terms.length >= maxTerms) return false;
    this.#drugs.set(rxcui, at);
    let list = this.#plans.get(planId);
    if (list === undefined || at >= list.length) {
      const longer = new Uint16Array(at + 1_024);
      longer.set(list ?? []);
      list = longer;
      this.#plans.set(planId, list);
    }
    const earlier = this.#terms[(list[at] ?? 0) - 1];
    list[at] = this.#number(earlier === undefined ? terms : merge(earlier, terms));
    return true;
  }

  /** The result does not depend on the order of the rows. */
  build(date: string): DrugLists {
    const drugs = [...this.#drugs].sort(([a], [b]) => a - b);
    const terms: Terms[] = [];
    const renumbered = new Map([[0, 0]]);
    const lists = new Map<string, { planIds: string[]; terms: number[] }>();
    for (const [planId, list] of [...this.#plans].sort(([a], [b]) => (a < b ? -1 : 1))) {
      const positions = drugs.map(([, at]) => {
        const position = list[at] ?? 0;
        const found = this.#terms[position - 1];
        if (found !== undefined && !renumbered.has(position)) renumbered.set(position, terms.push(found));
        return renumbered.get(position) ?? 0;
      });
      const key = positions.join();
      const same = lists.get(key) ?? { planIds: [], terms: positions };
      same.planIds.push(planId);
      lists.set(key, same);
    }
    const rxcuiSteps = drugs.map(([rxcui], at) => rxcui - (drugs[at - 1]?.[0] ?? 0));
    return { date, rxcuiSteps, terms, lists: [...lists.values()] };
  }

  #number(terms: Terms): number {
    const key = `${terms.needsPriorAuthorization}${terms.needsStepTherapy}${terms.hasQuantityLimit}${terms.tiers.join('\n')}`;
    const position = this.#positions.get(key) ?? this.#terms.push(terms);
    this.#positions.set(key, position);
    return position;
  }
}

/** Some lists have a drug twice. It then has both tiers, and a restriction on which they disagree is unknown. */
function merge(first: Terms, second: Terms): Terms {
  const agreed = flags.filter((flag) => first[flag] !== undefined && first[flag] === second[flag]);
  return {
    tiers: [...new Set([...first.tiers, ...second.tiers])].sort(),
    ...Object.fromEntries(agreed.map((flag) => [flag, first[flag]])),
  };
}
