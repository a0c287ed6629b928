/** The public files of a plan year, and where they are published. */
import { type Options, UsageError } from '../../src/commands/command.ts';

export interface Source {
  /** The name of the file, in the download folder and under `--base-url`. */
  readonly name: string;
  readonly url: string;
  /** The option that replaces its address. */
  readonly option: string;
  /** What is missing without an optional file. Undefined if the import needs it. */
  readonly without?: string | undefined;
}

export const planAttributes = 'plan-attributes-puf.zip';

const cms = 'https://download.cms.gov/marketplace-puf/YEAR/';

const published = [
  { option: 'plans-url', title: 'Plan Attributes PUF', folder: cms, name: planAttributes },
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
    title: 'landscape file, for the rating area of each county',
    folder: 'https://data.healthcare.gov/datafile/pyYEAR/',
    name: 'individual_market_medical.zip',
  },
  {
    option: 'network-url',
    title: 'Network PUF',
    folder: cms,
    name: 'network-puf.zip',
    without: 'plans get no link to their provider directory',
  },
  {
    option: 'crosswalk-url',
    title: 'Plan ID Crosswalk PUF',
    folder: cms,
    name: 'plan-id-crosswalk-puf.zip',
    without: "last year's plans have a successor only if it has the same plan ID",
  },
  {
    option: 'zip-codes-url',
    title: "Census Bureau's list of the counties of each ZIP code",
    folder: 'https://www2.census.gov/geo/docs/maps-data/data/rel2020/zcta520/',
    name: 'tab20_zcta520_county20_natl.txt',
    without: 'quotes assume the main county of a ZIP code instead of asking',
  },
];

export const addressOptions: Options = {
  'base-url': { value: 'URL', text: 'Download all files from this folder, under their published names.' },
  ...Object.fromEntries(
    published.map(({ option, title }) => [option, { value: 'URL', text: `URL of the ${title}.` }]),
  ),
};

/** @param values the values of `addressOptions` */
export function listSources(year: number, values: Readonly<Record<string, unknown>>): Source[] {
  const base = readAddress(values, 'base-url')?.replace(/\/?$/, '/');
  return published.map(({ option, folder, name, without }) => {
    const url = readAddress(values, option) ?? (base ?? folder.replace('YEAR', String(year))) + name;
    return { name, url, option, without };
  });
}

function readAddress(values: Readonly<Record<string, unknown>>, option: string): string | undefined {
  const value = values[option];
  if (typeof value !== 'string') return undefined;
  const url = URL.parse(value);
  if (url?.protocol === 'https:' || url?.protocol === 'http:') return url.href;
  throw new UsageError(
    `--${option} must begin with https:// or http://. For files on this machine, use the import command.`,
  );
}
