/** The types that clauses, sorts, and inner hits share. Each of these can contain the others. */
import type { Json, JsonObject } from '../../lib/json/value.ts';
import type { Field } from './fields.ts';
import type { Selection } from './selection.ts';
import type { Translation } from './translation.ts';

/** The position of a clause. */
export interface Place {
  readonly at: string;
  /** Nesting depth, from 1. */
  readonly depth: number;
  /** The path of the enclosing `nested`; empty outside of any. */
  readonly path: string;
  /** Whether the clause adds to the scores of hits. Any other one is a filter. */
  readonly isScored?: boolean;
  /** Collects the inner hits by the names under which they are sent; undefined where there can be none. */
  readonly innerHits?: Map<string, InnerHits>;
}

/** Translates a clause. After a fault, the result is never used. */
export type TranslateClause = (translation: Translation, given: Json, place: Place) => JsonObject;

export interface InnerHits {
  /** The name of the inner hits in the response. */
  readonly name: string;
  readonly path: string;
  readonly selection: Selection | undefined;
  readonly sort: Sort;
}

export interface Sort {
  /** How many sort values of a hit follow those of `fields`. */
  readonly tieBreakers: number;
  /** The input for the compiler: `{ sort }`, or `{}` if there are no criteria. */
  readonly sent: JsonObject;
  readonly fields: readonly Field[];
  /** Whether hits show their scores. */
  readonly isScored: boolean;
  /** Converts the sort values of a hit; undefined if hits show none. */
  readonly readValues: (raw: readonly unknown[] | undefined) => unknown[] | undefined;
}
