/** Reads and writes where rates apply. Only the forms that need it load this, because it has every county's name. */
import { counties } from '../../../src/plan/places/counties.ts';
import { toKey, toWords } from '../../../src/plan/places/spelling.ts';
import type { Places } from './rate-fields.ts';

const withoutState = (name: string) => name.slice(0, -', TX'.length);
const toNameKey = (name: string) => toKey(toWords(name));
const kindOfCounty = / (?:County|Parish|City and Borough|Borough|Census Area|Municipality|Municipio|city)$/;

/** One county on each line, such as `Harris County` or, for a part of it, `Harris County: 770 77401`. */
export function writeCountyList({ counties: whole = [], zipCodes = {} }: Places, state: string): string {
  const name = (code: string) => {
    const county = counties.get(code);
    return county?.state === state ? withoutState(county.name) : code;
  };
  return [
    ...whole.map(name),
    ...Object.entries(zipCodes).map(([code, part]) => `${name(code)}: ${part.join(' ')}`),
  ].join('\n');
}

/** Also reads FIPS codes, short names, commas, and `all`. Throws for an entry that is not exactly one county of the state. */
export function readCountyList(text: string, state: string): Places {
  const whole = new Set<string>();
  const zipCodes: Record<string, string[]> = {};
  const entries = text
    .split(/[\n;]/)
    .flatMap((line) => (line.includes(':') ? line : line.split(/[,\t]/)))
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '' && entry !== state);
  if (entries.length === 0) throw new Error('Enter at least one county.');
  const find = indexCounties(state);
  for (const entry of entries) {
    const [name = '', ...part] = entry.split(':');
    for (const county of find(name))
      if (part.length === 0) whole.add(county);
      else zipCodes[county] = [...(zipCodes[county] ?? []), ...readZipCodes(part.join(':'), name)];
  }
  return {
    ...(whole.size > 0 && { counties: [...whole] }),
    ...(Object.keys(zipCodes).length > 0 && { zipCodes }),
  };
}

function readZipCodes(text: string, county: string): string[] {
  const codes = text.trim().split(/[\s,]+/);
  if (codes.every((code) => /^\d{1,5}$/.test(code))) return codes;
  throw new Error(`After “${county}:”, enter only ZIP codes or their first digits.`);
}

function indexCounties(state: string): (typed: string) => string[] {
  const all = [...counties.values()]
    .filter((each) => each.state === state)
    .map(({ county, name: full }) => {
      const name = withoutState(full);
      return { county, name, keys: [county, full, name, name.replace(kindOfCounty, '')].map(toNameKey) };
    });
  return (typed) => {
    // A spreadsheet drops a code's leading zero.
    const key = toNameKey(typed).replace(/^\d{4}$/, '0$&');
    if (key === 'all') return all.map(({ county }) => county);
    const found = all.filter(({ keys }) => keys.includes(key));
    if (found.length === 0) throw new Error(`${state} has no county “${typed}”.`);
    if (found.length > 1)
      throw new Error(
        `“${typed}” could be ${found.map(({ name }) => name).join(' or ')}. Enter the full name.`,
      );
    return found.map(({ county }) => county);
  };
}
