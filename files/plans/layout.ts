/** The interface of a file layout, and the results of reading one. */

import type { ImportDates } from '../../quotes/plan-files/cms/import-dates.ts';
import type { Landscape } from '../../quotes/plan-files/landscape/landscape.ts';
import type { Selection } from '../../src/plan/selection.ts';
import type { Plan, PlanInput } from '../../src/plan/types.ts';
import type { UnreadableCell } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import type { PlanLine } from '../text/file-line.ts';
import type { Problem } from '../writes/problem.ts';
import type { DeletionEntry, PlanEntry } from './json/entries.ts';
import type { StatedPlan } from './stated-plan.ts';

/** A kind of file, or several kinds that are read together, such as the CMS Public Use Files. */
export interface Layout {
  /** Completes "plans.csv is …". */
  readonly name: string;
  /** Whether the layout contains plans. All plans of one import must come from one layout. */
  readonly hasPlans: boolean;
  /** What the history gives as the reason for the changes of an import. */
  readonly reason?: string;
  /** Decides by `table.beginning`, never by the name of the file. */
  matches(table: Table): boolean;
  /**
   * Reads all tables that matched, from their beginning.
   *
   * @throws {ExplainedError} before the first plan, if the tables cannot be imported at all
   */
  read(tables: readonly Table[], options: ReadOptions): AsyncIterable<Item>;
}

/** The properties needed to look up a stored plan's rates. */
export type StoredPlan = Pick<
  Plan,
  'objectId' | 'planYear' | 'state' | 'market' | 'metalLevel' | 'offeredTo' | 'attributes'
>;

export interface ReadOptions {
  readonly org: string;
  /** Postal codes of the states to read. Default: all. */
  readonly states?: ReadonlySet<string> | undefined;
  /** Whether each row of a simple table must name its plan. */
  readonly needsPlan?: boolean | undefined;
  /**
   * Whether stored plans are available. An import of only a landscape file checks those plans against it. The landscape
   * file is the government's list of plans and prices by county.
   */
  readonly hasStore?: boolean | undefined;
  /** Lists stored plans, for CMS rates that come without their plans. Undefined if stored plans may not change. */
  readonly listStored?:
    | ((selection: Selection) => AsyncIterable<StoredPlan> | Iterable<StoredPlan>)
    | undefined;
  /** Called with the states and years of all `Listing` items, before the first one is yielded. */
  readonly onMarkets?: ((selection: Selection) => void) | undefined;
  /** Returns a stored plan, by default at its newest revision. Undefined if stored plans may not change. */
  readonly readPlan?: ((objectId: string, revision?: number) => Promise<Plan | undefined>) | undefined;
  /** Returns a plan as the import would store it; undefined if it would keep the stored one because of a fault. */
  readonly preview?: ((plan: StatedPlan) => Promise<Plan | undefined>) | undefined;
}

export type Item = PlanItem | DeletionEntry | Finding | MarketFact | Origin;

export interface PlanItem {
  readonly kind: 'plan';
  readonly plan: StatedPlan;
  readonly json?: JsonOrigin;
}

/** The line of JSON that a plan or a deletion comes from. */
export interface JsonOrigin extends Pick<Partial<PlanEntry>, 'revision' | 'followsDeletion'> {
  readonly line: PlanLine;
  /** The plan as it is written, which may be brief. */
  readonly input?: PlanInput;
}

export type Finding =
  /**
   * An unreadable cell that belongs to no single plan. (A plan's cells are reported with it.) The import fails. If the
   * cell is a doubt, it must precede all plans, and stops them unless it is confirmed.
   */
  | { readonly kind: 'cell'; readonly cell: UnreadableCell }
  /** Something that is missing from the result, such as the rates of a plan. The import fails. */
  | {
      readonly kind: 'gap';
      readonly text: string;
      /** Set if what is missing is a line of JSON. */
      readonly rejected?: { readonly line: PlanLine; readonly problem: Problem };
    }
  /** Something that people should know. The import succeeds. It prints the `outliers` only on request. */
  | {
      readonly kind: 'note';
      readonly text: string;
      readonly outliers?: readonly string[];
      /** How to follow the text's advice on the command line. The web app omits it, because it has menus instead. */
      readonly commandHint?: string;
      /** Whether the result may not be what the file's author meant. */
      readonly isWarning?: true;
    };

/**
 * Marks the files as coming from CMS. This item is yielded first, and is filled in before the first plan is yielded.
 */
export interface Origin {
  readonly kind: 'origin';
  readonly dates: ImportDates;
  readonly landscapes: readonly Landscape[];
  /**
   * Set if the import has only landscape files. It is the error to show if no stored plan can be checked against them.
   */
  readonly refusal: string | undefined;
}

export type MarketFact = Listing | ZipCounties | Renewals;

/** All plans that CMS files list for a state and year, including those that could not be read. */
export interface Listing {
  readonly kind: 'listing';
  readonly state: string;
  readonly planYear: number;
  readonly plans: readonly ListedPlan[];
  /** False if a row has no readable plan ID. */
  readonly isComplete: boolean;
  /**
   * One function for each plan, which converts it early, so that the market can be compared before anything is written.
   */
  readonly readers: readonly (() => StatedPlan)[];
}

export interface ListedPlan {
  readonly objectId: string;
  /**
   * How the plan enters the calculation of tax credits; undefined if it does not. If an unreadable cell leaves that
   * open, the plan is assumed to count.
   */
  readonly benchmark: 'silver' | 'dental' | undefined;
  /** The counties of its service area. Undefined for the whole state, and if they are not known. */
  readonly counties: readonly string[] | undefined;
}

/** The FIPS codes of the counties of each ZIP code in a state, the one with the most land first. */
interface ZipCounties {
  readonly kind: 'zip-counties';
  readonly state: string;
  readonly counties: Readonly<Record<string, readonly string[]>>;
}

/** What becomes of last year's plans in a state. */
interface Renewals {
  readonly kind: 'renewals';
  readonly state: string;
  /** The year of the successors. */
  readonly planYear: number;
  readonly renewals: readonly Renewal[];
}

export interface Renewal {
  /** Last year's federal (HIOS) plan ID, without a suffix such as `-01`. */
  readonly from: string;
  /** Undefined if the plan ends. */
  readonly to: string | undefined;
  /** The successor for members who age out of a catastrophic or child-only plan. */
  readonly ageOffTo: string | undefined;
  readonly county: string;
  /** Undefined for the whole county. */
  readonly zipCode: string | undefined;
  /**
   * `ReasonForCrosswalk`: 0 same id; 1 new id; 2 same product; 3, 6, 7 another product; 8 another insurer; 4, 5, 10
   * ended.
   */
  readonly reason: number;
}
