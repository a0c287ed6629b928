/**
 * What the API asks of quotes. `#add-on/api.ts` supplies it, and `insurance-off.ts` stands in if quotes are turned off or
 * not installed. Writes never depend on it: the store itself keeps markets' declarations and drug lists, and checks rates.
 */
import type { FindCounties } from '../es/phrases/places.ts';
import type { Handlers } from '../routes/generated/handlers.ts';
import type { Follower } from '../store/cache/follower.ts';
import type { Client, Context } from './context.ts';
import type { FoundPage, ListRequest } from './lists/list-request.ts';

export type InsuranceOperation =
  'createQuote' | 'createGroupQuote' | 'listPositions' | 'findPlaces' | 'getFindings';

export interface Insurance {
  readonly operations: Pick<Handlers<Context>, InsuranceOperation>;
  /** Missing without quotes. */
  readonly markets?: MarketCache;
  /**
   * Finds an organization's drug names in memory, and calls `acquireSlot` if it must load them first. Missing without
   * quotes.
   */
  findDrugNames?(
    org: string,
    client: Client,
    acquireSlot: () => Disposable,
  ): Promise<DrugNamesDocument | undefined>;
  /** Finds a page of a list by county or cost. Throws `Failure`. */
  findPricedPage(context: Context, request: ListRequest): Promise<FoundPage>;
  /** Loads the function that finds the counties for the places named in a search text. */
  loadCountyFinder(): Promise<FindCounties>;
}

/** The markets that quotes keep in memory. The change stream keeps them current. */
interface MarketCache extends Follower {
  /** Tells the cache that this process has written a declaration, drug lists, or drug names. */
  noteDeclaration(org: string, token: string): void;
}

interface DrugNamesDocument {
  readonly json: Uint8Array<ArrayBuffer>;
  readonly gzipped: Uint8Array<ArrayBuffer>;
  readonly digest: string;
}

/** Dependencies of lists, and of the operations on markets and drugs. The store's other handlers need only `Context`. */
export interface InsuredContext extends Context {
  readonly insurance: Insurance;
}
