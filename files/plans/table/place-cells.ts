/** Reads the counties and ZIP codes of a rate table's row. */

import { toCurrentCodes } from '../../../src/plan/places/current-codes.ts';
import { present } from '../../../src/plan/rates/make.ts';
import type { Places } from '../../../src/plan/rates/rate-places.ts';
import { readCounty } from '../../sheets/cells.ts';
import { nameTable, Row, type TableRow } from '../../sheets/row.ts';
import type { Finding } from '../layout.ts';

function readWrittenCounties(text: string): string[] | undefined {
  // A spreadsheet may write a single county as `29,027` or `29027,00`.
  const single = readCounty(text);
  if (single !== undefined) return [single];
  const counties = (text.match(/[^\s,;]+/g) ?? ['']).map(readCounty);
  return counties.every((county) => county !== undefined) ? counties : undefined;
}

/** Reads a list of counties, and replaces outdated FIPS codes with the current ones. */
export function readCounties(text: string): string[] | undefined {
  const written = readWrittenCounties(text);
  return written && [...new Set(written.flatMap(toCurrentCodes))];
}

function readWrittenParts(text: string): { county: string; zipCodes: string[] }[] | undefined {
  const parts = text.split(';').map((part) => {
    const [, first = '', codes = ''] = /^(\d+)\s*:\s*(\d{1,5}(?:[\s,]+\d{1,5})*)$/.exec(part.trim()) ?? [];
    const county = readCounty(first);
    return county === undefined ? undefined : { county, zipCodes: codes.split(/[\s,]+/) };
  });
  return parts.every((part) => part !== undefined) ? parts : undefined;
}

/** Reads ZIP codes or prefixes by county, as in `31025: 68048 683; 31109: 68347`. Replaces outdated county codes. */
export function readParts(text: string): Record<string, string[]> | undefined {
  const written = readWrittenParts(text);
  const parts: Record<string, string[]> = {};
  for (const { county, zipCodes } of written ?? [])
    for (const code of toCurrentCodes(county)) parts[code] = [...(parts[code] ?? []), ...zipCodes];
  return written && parts;
}

/** Returns a row that reports nothing, because its unreadable cells are reported when the rates are read. */
const toSilentRow = (tableRow: TableRow): Row => new Row([tableRow], () => {});

export function readPlaces(tableRow: TableRow): Places {
  const row = toSilentRow(tableRow);
  return present({ counties: row.read('counties', readCounties), zipCodes: row.read('zipCodes', readParts) });
}

/**
 * Reports a row's outdated county codes.
 *
 * @param seen the codes of earlier rows, so that each is reported once. This row's codes are added to it
 */
export function* checkCounties(tableRow: TableRow, seen: Set<string>): Generator<Finding> {
  const { place } = tableRow;
  const row = toSilentRow(tableRow);
  const partial = row.read('zipCodes', readWrittenParts)?.map(({ county }) => county) ?? [];
  for (const code of [...(row.read('counties', readWrittenCounties) ?? []), ...partial]) {
    if (seen.has(code)) continue;
    seen.add(code);
    const current = toCurrentCodes(code);
    if (current.includes(code)) continue;
    const text = `${nameTable(place)} row ${place.row}: county ${code} is now ${current.join(' and ')}.`;
    yield { kind: 'note', text };
  }
}
