/**
 * Begins the downloads for a quote while the page is still loading the code that reads them. It only guesses: the reader
 * checks each file as usual, and a wrong guess or a failure costs nothing but the download.
 */
import type { ReadFile } from './folder.ts';
import {
  type Contents,
  type FileName,
  isFileName,
  type Manifest,
  type MarketEntry,
  manifestPath,
  toDataPath,
  toPlacesPart,
} from './format.ts';

export interface Guess {
  /** The contents when the page was written, which the manifest may have replaced. */
  readonly contents: FileName<Contents> | undefined;
  readonly zipCode?: string | undefined;
  readonly county?: string | undefined;
  readonly planYear?: number | undefined;
  /** By the first two digits of their counties. The table of all counties would delay the downloads. */
  readonly states: Readonly<Record<string, string>>;
}

type Read = <Content>(name: FileName<Content> | undefined) => Promise<Content | undefined>;

/** Returns a `ReadFile` that gives out each of those downloads once, and a promise that resolves when all have ended. */
export function prefetch(readFile: ReadFile, guess: Guess): { readFile: ReadFile; done: Promise<unknown> } {
  const untaken = new Map<string, ReturnType<ReadFile>>();
  const begun = new Map<string, ReturnType<ReadFile>>();
  function download(path: string) {
    let bytes = begun.get(path);
    if (bytes === undefined) {
      bytes = readFile(path);
      begun.set(path, bytes);
      untaken.set(path, bytes);
      bytes.catch(() => untaken.delete(path));
    }
    return bytes;
  }
  const readJson = async (path: string) => JSON.parse(new TextDecoder().decode(await download(path)));
  const read: Read = async (name) => (isFileName(name) ? await readJson(toDataPath(name)) : undefined);

  async function follow(): Promise<void> {
    const manifest: Manifest = await readJson(manifestPath);
    const terms = await listTerms(read, await read(manifest.contents), guess);
    await Promise.allSettled(terms.filter(isFileName).map((name) => download(toDataPath(name))));
  }
  // These are small, so they need not wait for the manifest.
  const early = read(guess.contents).then((contents) =>
    Promise.all([readPlaces(read, contents, guess.zipCode), read(guessMarket(contents, guess)?.index)]),
  );
  return {
    done: Promise.allSettled([follow(), early]).then(() => begun.clear()),
    readFile(path, options) {
      const bytes = options?.skipsCache ? undefined : untaken.get(path);
      untaken.delete(path);
      return bytes ?? readFile(path, options);
    },
  };
}

const readPlaces = (read: Read, contents: Contents | undefined, zipCode: string | undefined) =>
  read(zipCode === undefined ? undefined : contents?.places[toPlacesPart(zipCode)]);

const isOfYear = ({ planYear }: MarketEntry, guess: Guess) => planYear === (guess.planYear ?? planYear);

const findMarket = (contents: Contents | undefined, county: string, guess: Guess) =>
  contents?.markets.find(
    (market) =>
      market.state === guess.states[county.slice(0, 2)] &&
      market.counties.includes(county.slice(2)) &&
      isOfYear(market, guess),
  );

/** A ZIP code that has yet to be looked up is probably in a folder's only state. */
function guessMarket(contents: Contents | undefined, guess: Guess): MarketEntry | undefined {
  if (guess.county !== undefined) return findMarket(contents, guess.county, guess);
  const markets = contents?.markets ?? [];
  if (guess.zipCode === undefined || new Set(markets.map(({ state }) => state)).size > 1) return undefined;
  return markets.find((market) => isOfYear(market, guess));
}

async function listTerms(read: Read, contents: Contents | undefined, guess: Guess): Promise<string[]> {
  const county = guess.county ?? (await findCounty(read, contents, guess.zipCode));
  if (county === undefined) return [];
  const file = await read((await read(findMarket(contents, county, guess)?.index))?.counties[county]);
  return file?.groups.map(({ terms }) => terms) ?? [];
}

/** Returns undefined for a ZIP code in several counties, because the shopper must choose. */
async function findCounty(read: Read, contents: Contents | undefined, zipCode: string | undefined) {
  const places = await readPlaces(read, contents, zipCode);
  if (places === undefined || zipCode === undefined) return undefined;
  const listed = Object.values(places.declared).flatMap((inState) => inState[zipCode] ?? []);
  if (listed.length > 0) return listed.length === 1 ? listed[0] : undefined;
  const cities = places.cities.map((city) => city.split('\t'));
  return cities.find(([, , , zipCodes]) => zipCodes?.includes(zipCode))?.[2];
}
