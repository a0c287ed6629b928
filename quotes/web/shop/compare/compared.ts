import type { Plan } from '../../../../src/plan/types.ts';
import { splitName } from '../../../rules/plan-name.ts';
import type { QuotedPlan } from '../finder/quotes.ts';

/** One of the plans of a comparison. */
export interface Compared {
  /** As in the address. A shopper may get another variant. */
  readonly id: string;
  readonly name: string;
  readonly plan: Plan;
  /** Undefined without a shopper, or if they cannot buy the plan. */
  readonly offer: QuotedPlan | undefined;
  /** The same plan a year earlier. */
  readonly earlier: Plan | undefined;
}

/** Drops the marketing text from a plan's name, unless it is needed to tell two plans apart. */
export function toShortName({ name }: Compared, plans: readonly Compared[]): string {
  const [short] = splitName(name);
  return plans.some((other) => other.name !== name && splitName(other.name)[0] === short) ? name : short;
}
