/**
 * The files of a published folder. A folder is stored data: every later version must open it.
 *
 * ```
 * planbase.json ─ contents ─┬─ ZIP codes and cities, in parts
 *                           ├─ drug names
 *                           └─ for each state and year: crosswalk, ZIP code list, each insurer's drug lists, and
 *                              index ─┬─ for each county: its rates ─ the terms of its plans
 *                                     └─ plan list ─ whole plans
 * ```
 *
 * All but the manifest are in `data/` and named by their content.
 */

import type { BenchmarkPlans } from '../../src/plan/rating/declaration.ts';
import type { DrugLists, DrugNames, MarketDeclaration, Premium } from '../../src/plan/types.ts';
import type { ZipCodeTable } from '../places/zip-codes.ts';
import type { PackedPlans } from './packed-plans.ts';
import type { PackedTerms, PriceSteps } from './packed-terms.ts';

/** Increase it when an earlier version would misread a folder. */
export const folderFormat = 1;

export const manifestPath = 'planbase.json';

/** The name of a data file that holds a `Content`. */
export type FileName<Content> = string & { readonly holds?: Content };

export interface Manifest {
  readonly format: number;
  /** When the data last changed, as yyyy-MM-dd. */
  readonly date: string;
  /** When `update` or `fetch --publish` last checked the sources, as yyyy-MM-dd. Without it, readers go by `date`. */
  readonly checked?: string | undefined;
  /** What `fetch --publish` was asked for, which `update` repeats. Readers ignore it, but anyone can see it. */
  readonly request?: unknown;
  readonly org: string;
  /** What the licenses of the data require. */
  readonly credits: readonly string[];
  readonly contents: FileName<Contents>;
}

export interface Contents {
  /** By state, and the newest year first. */
  readonly markets: readonly MarketEntry[];
  /** By `toPlacesPart`. */
  readonly places: Readonly<Record<string, FileName<PlacesPart>>>;
  readonly drugNames?: FileName<DrugNames> | undefined;
}

export interface MarketEntry {
  readonly state: string;
  readonly planYear: number;
  /** Counts each variant. */
  readonly planCount: number;
  /** The last three digits of each county with plans, separated by spaces. */
  readonly counties: string;
  /** Whether some plan IDs lack the state or the year, so that any ID may be in this market. */
  readonly hasOtherIds: boolean;
  readonly index: FileName<MarketIndex>;
  readonly crosswalk?: FileName<NonNullable<MarketDeclaration['crosswalk']>> | undefined;
  /** As declared. Quotes read it from `Contents.places`. */
  readonly zipCodes?: FileName<NonNullable<MarketDeclaration['zipCodes']>> | undefined;
  readonly drugLists?: FileName<DrugIndex> | undefined;
}

/** By the insurer's ID. A shopper gets whole lists, so that no request shows which drug they take. */
export type DrugIndex = Readonly<Record<string, FileName<DrugLists>>>;

export interface MarketIndex {
  readonly benchmarkPlans: BenchmarkPlans;
  readonly sources?: NonNullable<MarketDeclaration['sources']>;
  /** The IDs in `benchmarkPlans` that are declared without counties, and whose plans have rates somewhere. */
  readonly soldPlans: readonly string[];
  readonly counties: Readonly<Record<string, FileName<CountyFile>>>;
  readonly plans: FileName<PlanList>;
}

export type PlanList = readonly {
  readonly objectIds: readonly string[];
  readonly file: FileName<PackedPlans>;
}[];

/** It does not name its county, so counties with the same plans and rates share a file. */
export interface CountyFile {
  /** For each plan of a file of terms, the position of its rates. */
  readonly groups: readonly { readonly terms: FileName<PackedTerms>; readonly rates: readonly number[] }[];
  readonly rates: readonly (readonly CountyRates[])[];
}

/** One of a plan's `premiums`. With neither a whole county nor ZIP codes, it only tells when its rating area begins. */
export interface CountyRates {
  readonly premium: Omit<Premium, 'counties' | 'zipCodes' | 'prices' | 'tobaccoPrices'> & {
    readonly prices?: PriceSteps;
    readonly tobaccoPrices?: PriceSteps;
  };
  readonly isWhole?: true;
  readonly zipCodes?: string[];
}

export interface PlacesPart extends ZipCodeTable {
  /** By state and ZIP code: the counties that the Census Bureau lists. */
  readonly declared: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
}

/** A part has the ZIP codes with the same first two digits, or the cities with the same first letter. */
export const toPlacesPart = (start: string): string => start.slice(0, /^\d/.test(start) ? 2 : 1);

export const hasStateAndYear = (
  objectId: string,
  { state, planYear }: Pick<MarketEntry, 'state' | 'planYear'>,
): boolean => objectId.includes(state) && objectId.includes(String(planYear));

const nameLength = 20;

/** Returns 94 bits of the SHA-256 as letters: in a web server's log, digits could pass for a ZIP code or an income. */
export async function toFileName(bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes), 0, nameLength);
  return String.fromCharCode(...digest.map((byte) => 0x61 + (byte % 26)));
}

export const isFileName = (name: unknown): name is string =>
  typeof name === 'string' && /^[a-z]{20}$/.test(name);

export const toDataPath = (name: string): string => `data/${name}.json`;
