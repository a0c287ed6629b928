import { count } from '../../../src/lib/count.ts';
import { counties, toCounties } from '../../../src/plan/places/counties.ts';
import { listCounties } from '../../../src/plan/rates/stated-rates.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { getOrAdd } from '../cms/values.ts';

/** How many plan IDs are remembered, which bounds memory. The federal files have about a fifth as many plans. */
const maxRemembered = 100_000;
const maxWarnings = 10;

/** Finds signs of damage in the valid plans of a JSON file: a plan that appears twice, and an unknown county. */
export class JsonDoubts {
  readonly #unit: string;
  /** The line or plan number at which a plan first appears, by its `objectId` and then by its organization. */
  readonly #numbers = new Map<string, Map<string, number>>();
  readonly #counties = new Set<string>();
  readonly #warnings: string[] = [];
  #omitted = 0;

  /** @param unit whether warnings give a position as a line number or a plan number */
  constructor(unit: 'Line' | 'Plan') {
    this.#unit = unit;
  }

  add({ objectId, _org, premiums = [] }: Plan, number: number): void {
    const first = this.#numbers.get(objectId)?.get(_org);
    if (first !== undefined)
      this.#warn(number, `${objectId} is also in ${this.#unit.toLowerCase()} ${first}. Remove one of them`);
    else if (this.#numbers.size < maxRemembered)
      getOrAdd(this.#numbers, objectId, () => new Map()).set(_org, number);
    for (const code of premiums.flatMap(listCounties)) {
      if (this.#counties.has(code)) continue;
      this.#counties.add(code);
      const problem = explainUnknownCounty(code);
      if (problem !== undefined) this.#warn(number, problem);
    }
  }

  /** Forgets a plan, because a file may delete it and create it again. */
  delete(objectId: string): void {
    this.#numbers.delete(objectId);
  }

  list(): string[] {
    const rest = this.#omitted === 0 ? [] : [`Not shown: ${count(this.#omitted, 'such warning')}.`];
    return [...this.#warnings, ...rest];
  }

  #warn(number: number, problem: string): void {
    if (this.#warnings.length < maxWarnings) this.#warnings.push(`${this.#unit} ${number}: ${problem}.`);
    else this.#omitted++;
  }
}

/** Says why no quote will find the rates of a FIPS code; undefined if a current county has that code. */
function explainUnknownCounty(code: string): string | undefined {
  if (counties.has(code)) return undefined;
  const current = toCounties(code).map(({ county }) => county);
  const remedy = current.length === 0 ? 'Correct the code' : `Use ${current.join(' or ')}`;
  return `no county has the code ${code}, so its rates are not quoted. ${remedy}`;
}
