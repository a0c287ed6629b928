/**
 * The interface through which the service calls the insurance features in `quotes/`, such as quotes.
 * `#add-on/service.ts` supplies it, and `src/roles/api.ts` passes it in. Not all insurance code is behind it: the
 * service itself parses shoppers' search phrases, and stores markets and drug lists.
 */
import type { FindCounties } from '../es/phrases/places.ts';
import type { MarketMove, Plan } from '../plan/types.ts';
import type { Handlers } from '../routes/generated/handlers.ts';
import type { Follower } from '../store/cache/follower.ts';
import type { Caller } from '../store/caller.ts';
import type { Store } from '../store/connection.ts';
import type { OptionalPlans } from '../store/transaction.ts';
import type { Context } from './context.ts';
import type { FoundPage, ListRequest } from './lists/list-request.ts';
import type { PatchRates } from './patch/partial-plan.ts';

export interface Insurance {
  readonly operations: Pick<Handlers<Context>, InsuranceOperation>;
  /** The in-memory caches of the insurance code, which the change stream keeps current. */
  readonly followers: readonly Follower[];
  /** Finds a page of a list by county or cost. Throws `Failure`. */
  findPricedPage(context: Context, request: ListRequest): Promise<FoundPage>;
  /** Loads the function that finds the counties for the places named in a search text. */
  loadCountyFinder(): Promise<FindCounties>;
  readonly writeRules: WriteRules;
  /** The file with the counties' names, for the web app. */
  readonly countiesFile: URL;
}

/** Insurance rules for writes. They also apply with `INSURANCE=off`, so that a write stores the same either way. */
export interface WriteRules {
  readonly patchRates: PatchRates;
  /** Returns a plan without each `text`, such as "$20 copay", that the fields beside it contradict. */
  readonly withoutStaleTexts: (plan: Plan) => Plan;
  /** For a patch. Removes such texts from `after` if they are new, and those whose amounts have changed without them. */
  dropOutdatedTexts(before: Plan, after: Plan, stated: ReadonlySet<unknown>): void;
  /**
   * Lists the markets (a state and plan year) that a write moves a plan into or out of. Losing a county also counts as
   * moving out. Only real plans that can affect the benchmark premium for tax credits have moves. `before` is undefined
   * for a new plan, and `after` for a deleted one.
   */
  listMarketMoves(objectId: string, before: Plan | undefined, after: Plan | undefined): MarketMove[];
  /**
   * An organization can declare which plans a market must have to be complete. Adding or removing a plan would
   * contradict that list. This returns the plans that the transaction must therefore mark as optional in it.
   */
  findOptionalPlans(store: Store, caller: Caller, moves: readonly MarketMove[]): Promise<OptionalPlans[]>;
}

export type InsuranceOperation =
  | 'createQuote'
  | 'createGroupQuote'
  | 'listPositions'
  | 'findPlaces'
  | 'getFindings'
  | 'getMarket'
  | 'declareMarket'
  | 'getDrugLists'
  | 'replaceDrugLists'
  | 'getDrugNames'
  | 'replaceDrugNames';

/** Dependencies of lists, and of the writes that take a plan or a patch. The store's other handlers need only `Context`. */
export interface InsuredContext extends Context {
  readonly insurance: Insurance;
}
