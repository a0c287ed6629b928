/** What a person sees and says before a catalog is imported. It is plain data, which a worker can hand to the page. */
import type { Correction, SavedCorrections } from '../../people-files/census/corrections.ts';
import type { Review } from '../../people-files/census/review.ts';

export interface ColumnChoices {
  /** Each applies to every sheet that has its header. */
  readonly given?: readonly Correction[];
  /** Those for a sheet's headers apply, unless `given` says otherwise. Those for similar headers are proposed. */
  readonly saved?: readonly SavedCorrections[];
  /** Whether the proposed meanings are right. That answers no question. */
  readonly isAccepted?: boolean;
  /** Whether the files have one row for each plan, although they resemble another layout. */
  readonly isCatalog?: boolean;
  /** Returns the plans' organization, if it is known. Called only if its name could make an ID too long. */
  readonly findOrg?: () => Promise<string | undefined>;
}

export interface Answer {
  /** Such as `The plan pays them`. */
  readonly label: string;
  readonly corrections: readonly Correction[];
}

export interface Question {
  /** Whole sentences, which name no flag and no control. */
  readonly text: string;
  /** The columns that it is about, if any. */
  readonly headers: readonly string[];
  readonly answers: readonly Answer[];
  /** The column whose default answers it, such as `planType`. */
  readonly defaultFor?: string;
  /** Whether the import can go on without an answer. It then reports the rows that it refuses. */
  readonly isOptional?: boolean;
  /** Whether the web app waits for the answer to an optional question. The command cannot, because scripts run it. */
  readonly isAwaited?: boolean;
}

/** Marks a question that the command prints as a note, and that the web app waits for. */
export const awaited = { isOptional: true, isAwaited: true } as const;

/** Whether the web app waits for the answer. */
export const needsAnswer = ({ isOptional, isAwaited = false }: Question): boolean => !isOptional || isAwaited;

/** How one sheet is read. Its `corrections` have every column's meaning and the defaults, ready to be saved. */
export interface CatalogReview extends Review {
  readonly rowCount: number;
  /** The `objectId` of the first plan, with `ORG` in place of the organization if it is made of a key. */
  readonly firstId: string | undefined;
  /** What new plans get if they lack it, by the name of the column. */
  readonly defaults: Readonly<Record<string, string>>;
  readonly questions: readonly Question[];
  readonly warnings: readonly string[];
  /** Whether all headers are Planbase's own and nothing is corrected, so that there is nothing to show. */
  readonly hasOwnHeaders: boolean;
  /** Whether nothing is merely proposed, and only optional questions are open. */
  readonly isConfirmed: boolean;
}

/** Stands in place of a header, so that defaults are merged and saved like other corrections. */
export const defaultHeader = '(default)';

/** Returns the correction that gives new plans a value. An empty text says that there is no default. */
export const toDefault = (name: string, text: string): Correction => ({
  header: defaultHeader,
  value: name,
  meaning: text,
});
