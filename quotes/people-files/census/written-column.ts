/** A column as the file has it, after what the user and a known layout say about it. */

import { type Correction, ignore, toPlain } from '../../../files/columns/corrections.ts';
import { squash } from '../../../files/sheets/header.ts';
import { type Cell, textOf } from '../../../files/sheets/row.ts';
import { findInLayout, type Layout } from '../layouts/layout.ts';
import { type Purpose, readMeaning, toBase } from './columns.ts';
import type { Title } from './header-rows.ts';
import { maskStatuses, toEligibility } from './immigration.ts';
import { type Hide, namesSecret } from './secrets.ts';
import { missingValues } from './vocabulary/cells.ts';

export interface Contents {
  /** One for each row. */
  readonly cells: readonly Cell[];
  readonly texts: readonly string[];
  /** Each text once, without the blank one. */
  readonly values: readonly string[];
  /** Each text as it was written, with the text that is read instead. */
  readonly readAs: ReadonlyMap<string, string>;
}

export interface WrittenColumn extends Contents {
  readonly header: string;
  /** What says its meaning and its unit: the header with its group's heading, a layout, or the user's correction. */
  readonly wording: string;
  readonly isCorrected: boolean;
  /** Its place in the layout that says what it means. */
  readonly layoutOrder: number | undefined;
}

interface ColumnSettings {
  readonly purpose: Purpose;
  readonly corrections: readonly Correction[];
  readonly layout: Layout | undefined;
  readonly hide: Hide;
}

const missing = new Set(missingValues);

function toContents(cells: readonly Cell[], readAs: Contents['readAs']): Contents {
  return { cells, texts: cells.map(textOf), values: [...new Set(readAs.values())].filter(Boolean), readAs };
}

export function replaceValues(
  { cells, readAs }: Contents,
  replace: (text: string) => string | undefined,
): Contents {
  const replacements = new Map([...readAs.values()].map((text) => [text, replace(text)]));
  return toContents(
    cells.map((cell) => replacements.get(textOf(cell)) ?? cell),
    new Map([...readAs].map(([written, text]) => [written, replacements.get(text) ?? text])),
  );
}

export function toWrittenColumn(
  title: Title,
  written: readonly Cell[],
  settings: ColumnSettings,
): WrittenColumn {
  const { header } = title;
  const own = settings.corrections.filter((each) => toPlain(each.header) === toPlain(header));
  const corrected = new Map(own.map(({ value, meaning }) => [value && toPlain(value), meaning]));
  const meaning = corrected.get(undefined);
  const listed = settings.layout && findInLayout(settings.layout, header);
  const codes = new Map(Object.entries(listed?.values ?? {}).map(([code, text]) => [squash(code), text]));
  const wording = meaning ?? (listed && (listed.meaning ?? ignore)) ?? title.wording;

  const isSecret = [header, wording].some(namesSecret);
  const base = toBase(readMeaning(wording) ?? '');
  const hasStatuses = base === 'creditEligibility';
  // People whose ID is `N/A` are not one family.
  const hasIds = ['id', 'familyId', 'ssn'].includes(base);
  const isMissing = (text: string) => missing.has(text) || (hasIds && /^(?:n\/a|none)$/i.test(text));
  const hideStatus = (text: string) =>
    hasStatuses ? toEligibility(corrected.get(toPlain(text)) ?? text, header) : maskStatuses(text);
  const cells = written.map((cell) => {
    const text = textOf(cell);
    const shown = isMissing(text) ? '' : settings.hide(text, isSecret);
    const kept = settings.purpose === 'book' ? hideStatus(shown) : shown;
    return kept === text ? text && cell : kept;
  });
  const contents = toContents(cells, new Map(cells.map(textOf).map((text) => [text, text])));
  return {
    header,
    wording,
    isCorrected: meaning !== undefined,
    layoutOrder: meaning === undefined ? listed?.order : undefined,
    ...(own.length + codes.size === 0
      ? contents
      : replaceValues(contents, (text) => corrected.get(toPlain(text)) ?? codes.get(squash(text)))),
  };
}
