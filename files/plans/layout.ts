/** The interface of a file layout, and the results of reading one. */

import type { Selection } from '../../src/plan/selection.ts';
import type { Plan, PlanInput } from '../../src/plan/types.ts';
import type { UnreadableCell } from '../sheets/row.ts';
import type { Table } from '../sheets/table.ts';
import type { PlanLine } from '../text/file-line.ts';
import type { Problem } from '../writes/problem.ts';
import type { Decision, Rules, StoredPlan, StoredPlans } from './decision.ts';
import type { Declaration, Scope } from './declarations.ts';
import type { DeletionEntry, PlanEntry } from './json/entries.ts';
import type { MarketFact } from './market-facts.ts';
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
 * The plans of one insurer that differ from the landscape file. The import fails, but only after it has stored them.
 */
export interface Difference {
  readonly kind: 'difference';
  readonly text: string;
  readonly details: readonly string[];
}

/** Marks the files as coming from CMS. It precedes their plans and their facts about markets. */
export interface Origin {
  readonly kind: 'origin';
  openMarkets(options: MarketOptions): ListedMarkets;
}

export interface MarketOptions {
  readonly org: string;
  readonly scope: Scope;
  /** Undefined if the plans are only converted. */
  readonly stored: StoredPlans | undefined;
  /** How to change stored plans; undefined if they stay as they are. */
  readonly rules: Rules | undefined;
}

/**
 * What an import does besides when its files list whole markets: it compares them with the stored ones, withdraws the
 * plans that they lack, and declares their source. `steps.ts` calls the methods in this order.
 */
export interface ListedMarkets {
  /**
   * Returns the notes about a market. All facts precede the first plan.
   *
   * @param decide finds what the import would do with a plan
   */
  addFact(fact: MarketFact, decide: (plan: StatedPlan) => Promise<Decision>): Promise<Finding[]>;
  /** Returns why the import is refused; undefined if no market would get worse. */
  refuse(): string | undefined;
  /** Counts the stored plans that the files lack. */
  countAbsent(): number;
  /** Whether the files have the whole market of this plan. */
  isWhole(objectId: string): boolean;
  /** Returns the requests that must clear markets' sources before the decision is carried out. */
  addDecision(decision: Decision): Promise<Declaration[]>;
  /** Decides about the stored plans that the files lack. */
  withdrawAbsent(): AsyncIterable<Decision>;
  /** Checks the markets, and returns what to say and to declare about them. */
  end(): Promise<{ readonly findings: (Finding | Difference)[]; readonly declarations: Declaration[] }>;
}
