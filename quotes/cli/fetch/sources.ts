/** The public files of a plan year, and where they are published. */

import { type Options, UsageError } from '../../../src/commands/command.ts';
import { findNow } from '../../../src/lib/days.ts';
import { states as stateNames } from '../../../src/plan/states.ts';
import { hasOwnExchange } from '../../rules/enrollment/exchanges.ts';
import { nameArchive, ownSources } from './exchanges.ts';

export interface Source {
  /** The name of the file, in the download folder and under `--base-url`. */
  readonly name: string;
  readonly url: string;
  /** The option that replaces its address. */
  readonly option: string;
  /** What is missing without an optional file. Undefined if the import needs it. */
  readonly without?: string | undefined;
  /** Whether this optional file has the rating areas, so that a state with several cannot do without it. */
  readonly hasRatingAreas?: boolean | undefined;
  /** What it has, unless that is one table: all of an exchange's tables, or RxTerms. */
  readonly content?: 'exchange' | 'drug-names' | undefined;
  /** Earlier releases of an optional file, newest first. The first that is available stands in for it. */
  readonly earlier?: readonly Source[];
}

/** Files that are imported together: those of HealthCare.gov, or those of one state-based exchange. */
export interface FileSet {
  readonly isFederal: boolean;
  /** The states to import from them. Undefined for all. */
  readonly states: ReadonlySet<string> | undefined;
  /** The first has the Plan Attributes table. */
  readonly sources: readonly [Source, ...Source[]];
  /** When to expect them. */
  readonly schedule: string;
}

type Published = Omit<Source, 'url'> & { readonly title: string; readonly folder: string };

const cms = 'https://download.cms.gov/marketplace-puf/YEAR/';

const plans = {
  option: 'plans-url',
  title: 'Plan Attributes PUF',
  folder: cms,
  name: 'plan-attributes-puf.zip',
};

export const networks = {
  option: 'network-url',
  title: 'Network PUF',
  folder: cms,
  name: 'network-puf.zip',
  without: 'plans get no link to their provider directory',
};

const otherFederal: readonly Published[] = [
  {
    option: 'benefits-url',
    title: 'Benefits and Cost Sharing PUF',
    folder: cms,
    name: 'benefits-and-cost-sharing-puf.zip',
  },
  { option: 'rates-url', title: 'Rate PUF', folder: cms, name: 'rate-puf.zip' },
  { option: 'service-areas-url', title: 'Service Area PUF', folder: cms, name: 'service-area-puf.zip' },
  {
    option: 'landscape-url',
    title: 'landscape file, for rating areas and to check the plans',
    folder: 'https://data.healthcare.gov/datafile/pyYEAR/',
    name: 'individual_market_medical.zip',
    without:
      'the plans cannot be checked against the landscape file, and a state with several rating areas fails',
    hasRatingAreas: true,
  },
  networks,
  {
    option: 'crosswalk-url',
    title: 'Plan ID Crosswalk PUF',
    folder: cms,
    name: 'plan-id-crosswalk-puf.zip',
    without: "last year's plans have a successor only if it has the same plan ID",
  },
];

const zipCodes = {
  option: 'zip-codes-url',
  title: "Census Bureau's list of the counties of each ZIP code",
  folder: 'https://www2.census.gov/geo/docs/maps-data/data/rel2020/zcta520/',
  name: 'tab20_zcta520_county20_natl.txt',
  without: 'quotes assume the main county of a ZIP code instead of asking',
};

const exchange = {
  option: 'exchange-url',
  title: 'archive of a state-based exchange, for the one state in --state',
  folder: 'https://www.cms.gov/files/zip/',
  content: 'exchange',
} as const;

const drugIndexes = {
  option: 'drug-indexes-url',
  title: "Machine-Readable URL PUF, which has each insurer's index",
  folder: cms,
  name: 'machine-readable-url-puf.zip',
  without: 'no drug lists are imported',
};

const rxTerms = {
  option: 'rxterms-url',
  title: 'release of RxTerms',
  folder: 'https://data.lhncbc.nlm.nih.gov/public/rxterms/release/',
  without: 'the drug names are not updated',
  content: 'drug-names',
} as const;

export const addressOptions: Options = {
  'base-url': {
    value: 'URL',
    text: 'Download all files from this folder, under their published names. {year} stands for the plan year.',
  },
  ...Object.fromEntries(
    [plans, ...otherFederal, zipCodes, exchange, drugIndexes, rxTerms].map(({ option, title }) => [
      option,
      { value: 'URL', text: `URL of the ${title}.` },
    ]),
  ),
};

/**
 * @param states undefined for all on HealthCare.gov
 * @param values the values of `addressOptions`
 */
export function listFileSets(
  year: number,
  states: ReadonlySet<string> | undefined,
  values: Readonly<Record<string, unknown>>,
): FileSet[] {
  const locate = (file: Published) => toSource(file, year, values);
  // States change sides, so the user's URL decides which files they are in.
  const hasArchive = values[exchange.option] !== undefined;
  if (hasArchive && states?.size !== 1)
    throw new UsageError(`--${exchange.option} needs exactly one state, such as --state NJ.`);
  const isOwn = (state: string) =>
    hasArchive || (values[plans.option] === undefined && hasOwnExchange(state, year));
  const own = [...(states ?? [])].filter(isOwn);
  const sets = own.map(
    (state): FileSet => ({
      isFederal: false,
      states: new Set([state]),
      sources: [locate({ ...exchange, name: nameArchive(state, year) }), locate(zipCodes)],
      schedule: describeSchedule(state, year),
    }),
  );
  const others = states?.difference(new Set(own));
  if (others?.size === 0) return sets;
  const federal: FileSet = {
    isFederal: true,
    states: others,
    sources: [locate(plans), ...otherFederal.map(locate), locate(zipCodes)],
    schedule: 'CMS publishes the files of a plan year around October 30 of the year before.',
  };
  return [...sets, federal];
}

function describeSchedule(state: string, year: number): string {
  const schedule =
    `${stateNames[state]} runs its own exchange. CMS publishes the files of state-based exchanges in May of the ` +
    'plan year, without copays.';
  const source = ownSources[state];
  if (source === undefined)
    return `${schedule} Until May ${year}, fetch ${year - 1} or ask the exchange for its files.`;
  return (
    `${schedule}\n${stateNames[state]} publishes its own files earlier, in the same layout:\n  ${source}\n` +
    'To use them, replace the archive in the command below with its plan, benefits, rate, and service area files, ' +
    'and a table of rating areas with the columns state, countyfip, and ratingarea.'
  );
}

export interface DrugSources {
  readonly indexes: Source;
  readonly rxTerms: Source;
  /** The one origin that insurers' URLs may have without being checked. */
  readonly allowedOrigin: string | undefined;
  /** How much of the insurers' files stays on disk; undefined for all. */
  readonly maxKeptBytes: number | undefined;
}

/** A month's release of RxTerms appears during its first half. */
const rxTermsDelayMs = 15 * 86_400_000;
/** It may be late, or not appear at all. */
const earlierMonths = [1, 2, 3];

/** Returns undefined without `--drugs`. */
export function listDrugSources(
  year: number,
  values: Readonly<Record<string, unknown>>,
  nowMs = findNow().getTime(),
): DrugSources | undefined {
  if (!values['drugs']) {
    const option = [drugIndexes.option, rxTerms.option, 'allow-origin', 'keep-drug-files'].find(
      (name) => values[name] !== undefined,
    );
    if (option !== undefined) throw new UsageError(`--${option} needs --drugs.`);
    return undefined;
  }
  const due = new Date(nowMs - rxTermsDelayMs);
  const toRelease = (monthsAgo: number) => {
    const month = new Date(Date.UTC(due.getUTCFullYear(), due.getUTCMonth() - monthsAgo));
    const name = `RxTerms${month.toISOString().slice(0, 7).replace('-', '')}.zip`;
    return toSource({ ...rxTerms, name }, year, values);
  };
  const allowed = readAddress(values, 'allow-origin', year);
  return {
    indexes: toSource(drugIndexes, year, values),
    rxTerms: {
      ...toRelease(0),
      earlier: values[rxTerms.option] === undefined ? earlierMonths.map(toRelease) : [],
    },
    allowedOrigin: allowed && new URL(allowed).origin,
    maxKeptBytes: readKeptBytes(values['keep-drug-files']),
  };
}

function readKeptBytes(gigabytes: unknown): number | undefined {
  if (typeof gigabytes !== 'string') return undefined;
  if (/^\d+(?:\.\d+)?$/.test(gigabytes)) return Number(gigabytes) * 1e9;
  throw new UsageError('--keep-drug-files must be a number of gigabytes, such as 3.');
}

function toSource(
  { option, folder, name, without, hasRatingAreas, content }: Published,
  year: number,
  values: Readonly<Record<string, unknown>>,
): Source {
  const base = readAddress(values, 'base-url', year)?.replace(/\/?$/, '/');
  const url = readAddress(values, option, year) ?? (base ?? folder.replace('YEAR', String(year))) + name;
  return { name, url, option, without, hasRatingAreas, content };
}

function readAddress(
  values: Readonly<Record<string, unknown>>,
  option: string,
  year: number,
): string | undefined {
  const value = values[option];
  if (typeof value !== 'string') return undefined;
  const url = URL.parse(value.replaceAll('{year}', String(year)));
  if (url?.protocol === 'https:' || url?.protocol === 'http:') return url.href;
  throw new UsageError(
    `--${option} must begin with https:// or http://. For files on this machine, use the import command.`,
  );
}
