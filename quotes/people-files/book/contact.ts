/** What a broker needs to reach a client and to fill in an application. None of it is sent to the API. */
import { saysNothing } from '../../../files/sheets/cells.ts';
import { squash } from '../../../files/sheets/header.ts';
import type { CensusRow } from '../census/census-row.ts';
import { splitDates } from '../census/dates.ts';
import { isStandIn, maskSecrets, mayBeSecret } from '../census/secrets.ts';
import { splitName } from '../people/names.ts';

export interface Member {
  /** The first name; empty if the file has none for this person. */
  readonly name: string;
  /** Such as `1985-03-15`. */
  readonly birthDate?: string;
}

/** Each tag with its names, without accents. */
const languages: Readonly<Record<string, readonly string[]>> = {
  en: ['english', 'eng', 'ingles'],
  es: ['spanish', 'spa', 'sp', 'espanol'],
  vi: ['vietnamese'],
  zh: ['chinese', 'mandarin', 'cantonese'],
  ko: ['korean'],
  tl: ['tagalog'],
  ru: ['russian'],
  ar: ['arabic'],
  ht: ['haitiancreole'],
  fr: ['french'],
  pt: ['portuguese'],
};

function toLanguageTag(text: string): string {
  const plain = squash(text.normalize('NFKD').replace(/^([a-z]{2})[-_]\w+$|\(.*/i, '$1'));
  return Object.keys(languages).find((tag) => tag === plain || languages[tag]?.includes(plain)) ?? '';
}

export function readContact(rows: readonly [CensusRow, ...CensusRow[]]) {
  const [head] = rows;
  const list = (...columns: string[]) =>
    rows.flatMap(({ cells }) => columns.map((column) => cells.text(column))).filter(Boolean);
  const first = (...columns: string[]) => list(...columns).find((text) => !saysNothing(text)) ?? '';
  // Some agencies use the Social Security number as the client's ID.
  const id = head.id.length === 9 && mayBeSecret(head.id) ? '' : head.id;
  return {
    row: head.place.row,
    name: head.name || id,
    id,
    phone: first('phone', 'phone#2', 'phone#3'),
    ...(head.person.street && { street: head.person.street }),
    language: toLanguageTag(first('language')),
    notes: maskSecrets([...new Set(list('notes'))].filter((text) => !isStandIn(text)).join(' ')),
  };
}

/**
 * Returns the people whose ages are in one cell.
 *
 * @param prefix of their columns, such as `spouse.`
 * @param head the client's row, whose name other rows may repeat
 */
export function readMembers(row: CensusRow, prefix: string, count: number, head: CensusRow): Member[] {
  const { cells, table } = row;
  const isOwn = count === 1 && (row === head || prefix !== '' || row.name !== head.name);
  const name = isOwn
    ? cells.text(`${prefix}firstName`) || splitName(cells.text(`${prefix}name`)).written
    : '';
  const dates = splitDates(cells.text(`${prefix}birth`));
  return Array.from({ length: count }, (_, at) => {
    const [birthDate, other] = new Set(table.readDays(dates[at] ?? '', table.day));
    return { name, ...(birthDate !== undefined && other === undefined && { birthDate }) };
  });
}
