import { equal, type Json } from '../../src/lib/json/value.ts';
import { parseObjectId, splitVariant } from '../../src/plan/id.ts';
import { areSameRates } from '../../src/plan/rates/stated-rates.ts';
import type { Premium } from '../../src/plan/types.ts';
import type { Decision } from './decision.ts';
import type { Finding } from './layout.ts';

type Rates = readonly Premium[] | undefined;

/**
 * Finds plans whose variants would end up with different rates, although they should share them. A plan's variants are
 * its versions with different cost sharing, each stored under its own ID. The case is that the standard variant, 01,
 * keeps its rates while others get new ones.
 */
export class SplitVariants {
  /** Both maps are keyed by the plan's ID without its variant suffix, and the year. */
  readonly #kept = new Map<string, { readonly label: string; readonly rates: Rates }>();
  readonly #changed = new Map<string, { readonly ids: string[]; readonly rates: Rates }>();

  add({ kind, objectId, label, plan, former }: Decision): void {
    const { id = '', planYear } = parseObjectId(objectId) ?? {};
    const { standardId, variant } = splitVariant(id);
    if (variant === undefined || former === undefined) return;
    const key = `${standardId} ${planYear}`;
    if (kind === 'kept' && variant === '01') this.#kept.set(key, { label, rates: former.premiums });
    if (kind !== 'changed' || equal(plan?.premiums as Json, former.premiums as Json)) return;
    const { ids = [] } = this.#changed.get(key) ?? {};
    this.#changed.set(key, { ids: [...ids, id], rates: plan?.premiums });
  }

  *list(): Generator<Finding> {
    for (const [key, { label, rates }] of this.#kept) {
      const changed = this.#changed.get(key);
      if (changed === undefined || areSameRates(rates, changed.rates)) continue;
      const text =
        `${label} keeps its old rates, but its other variants get new ones: ${changed.ids.join(', ')}. ` +
        'Their premiums differ until you import this variant, too.';
      yield { kind: 'gap', text };
    }
  }
}
