import { type Cost, costs } from '../../es/lists/costs.ts';
import type { PlanFilter } from '../../es/lists/plan-filter.ts';
import type { PlanOrder } from '../../es/lists/plan-order.ts';
import type { Condition, Counted, Counts, FoundPlans, PlanPageBounds } from '../../es/lists/plans.ts';
import type { Client } from '../context.ts';

export type ListOrder = PlanOrder | Cost;

export const isCost = (order: ListOrder): order is Cost => costs.some((cost) => cost === order);

/** Who asks for prices, and where. */
export interface Shopper {
  readonly place: {
    readonly county: string;
    readonly zipCode?: string | undefined;
    readonly day?: string | undefined;
  };
  readonly people: readonly { readonly age: number; readonly usesTobacco?: boolean | undefined }[];
  /** In dollars. */
  readonly premiumMax: number | undefined;
}

export interface ListRequest {
  readonly client: Client;
  readonly filter: PlanFilter;
  readonly shopper: Shopper | undefined;
  readonly order: ListOrder;
  readonly page: PlanPageBounds;
  readonly counts: Counts;
  /** Whether to retry with typos corrected if the search text finds nothing. */
  readonly corrects: boolean;
}

export interface FoundPage extends FoundPlans {
  readonly counted: Counted & {
    /** Whether a part of the county has other plans or prices. */
    readonly needsZipCode?: boolean;
  };
  /** Finds the conditions that no plan meets even alone. */
  readonly explainEmpty: () => Promise<Condition[]>;
}
