import type { CmsFile } from '../../../files/plans/cms/kinds.ts';
import { readYesNo } from '../../../files/sheets/cells.ts';
import type { Row } from '../../../files/sheets/row.ts';
import { toCurrentCodes } from '../../../src/plan/places/current-codes.ts';
import { IssuerIndex } from './issuer-index.ts';
import { type Reader, type States, visitRows } from './rows.ts';
import { readFullZipCode, requireCounty } from './values.ts';

/** Where an insurer sells some of its plans. */
export interface ServiceArea {
  isWholeState: boolean;
  /** Whether one of its rows was unreadable, so that it may be larger. */
  isIncomplete: boolean;
  /** A county may have several parts. Without ZIP codes, it is the whole county. */
  readonly parts: { readonly county: string; readonly zipCodes: readonly string[] | undefined }[];
}

export async function* readServiceAreas(file: CmsFile, states: States): Reader<IssuerIndex<ServiceArea>> {
  const create = (): ServiceArea => ({ isWholeState: false, isIncomplete: false, parts: [] });
  const areas = new IssuerIndex('ServiceAreaId', create);
  const renamed = new Set<string>();
  yield* visitRows(file, states, (row) => {
    const opened = areas.open(row);
    if (opened === undefined) return;
    const { state, value: area } = opened;
    const wholeState = row.cell('CoverEntireState', readYesNo);
    if (wholeState.value === true) {
      area.isWholeState = true;
      return;
    }
    const part = wholeState.kind === 'unreadable' ? undefined : readPart(row, state);
    if (part === undefined) {
      area.isIncomplete = true;
      return;
    }
    const current = toCurrentCodes(part.county);
    if (!current.includes(part.county)) renamed.add(`county ${part.county} is now ${current.join(' and ')}`);
    for (const county of current) area.parts.push({ ...part, county });
  });
  if (renamed.size > 0) yield { kind: 'note', text: `${file.table.file}: ${[...renamed].join('; ')}.` };
  return areas;
}

function readPart(row: Row, state: string): ServiceArea['parts'][number] | undefined {
  const county = requireCounty(row, 'County', state);
  const partial = row.cell('PartialCounty', readYesNo);
  if (county === undefined || partial.kind === 'unreadable') return undefined;
  if (partial.value === false) return { county, zipCodes: undefined };
  const parse = (text: string) => readZipCodes(text, state);
  if (partial.value === true) {
    const zipCodes = row.require('ZipCodes', parse, 'partial county');
    return zipCodes && { county, zipCodes };
  }
  const listed = row.cell('ZipCodes', parse);
  return listed.kind === 'unreadable' ? undefined : { county, zipCodes: listed.value };
}

/** Reads `77301, 77304`. Returns undefined unless all of it is ZIP codes. */
function readZipCodes(text: string, state: string): string[] | undefined {
  const single = readFullZipCode(text, state);
  if (single !== undefined) return [single];
  const words = text.split(/[\s,;|]+/).filter((word) => word !== '');
  const zipCodes = words.flatMap((word) => readFullZipCode(word, state) ?? []);
  return words.length > 0 && zipCodes.length === words.length ? zipCodes : undefined;
}
