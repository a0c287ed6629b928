/** The insurers and medical plans that drug lists can belong to. */

import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { findKind } from '../../../src/plan/kind.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { parsePlanId } from '../../rules/drugs/lists.ts';
import { toPlanId } from '../../rules/renewal/crosswalk.ts';

/** An insurer in one state and plan year. */
export interface InsurerMarket {
  readonly issuerId: string;
  readonly state: string;
  readonly planYear: number;
}

export interface Insurer extends InsurerMarket {
  readonly name: string | undefined;
  /** Without variants. */
  readonly planIds: Set<string>;
}

export const toKey = ({ state, planYear, issuerId }: InsurerMarket): string =>
  `${state} ${planYear} ${issuerId}`;

export class Insurers {
  readonly #byKey = new Map<string, Insurer>();

  constructor(plans: Iterable<Plan> = []) {
    for (const plan of plans) this.add(plan);
  }

  /** Ignores a dental plan, and one without a HIOS ID or a year. */
  add(plan: Omit<Plan, 'benefits' | 'premiums'>): void {
    const { objectId, planYear, issuer: name } = plan;
    const kind = findKind(plan);
    const planId = toPlanId({ objectId, kind });
    const parts = parsePlanId(planId);
    if (parts === undefined || planYear === undefined || kind.isDental) return;
    const market = { ...parts, planYear };
    getOrAdd(this.#byKey, toKey(market), () => ({ ...market, name, planIds: new Set<string>() })).planIds.add(
      planId,
    );
  }

  /** Returns them by state, year and ID. */
  list(): Insurer[] {
    return [...this.#byKey.values()].sort((a, b) => (toKey(a) < toKey(b) ? -1 : 1));
  }
}
