/** Asks whether a new column is a renamed one, and should take over the saved mapping of a column that is missing. */
import { ignore } from '../../../columns/corrections.ts';
import { isKey, parseMeaning } from '../meanings.ts';
import type { Answer, Question } from '../review-types.ts';
import type { GoneColumn } from '../saved-columns.ts';
import type { SettledSheet } from '../settle-columns.ts';
import type { SheetColumn } from '../sheet.ts';
import { keepMeaning, listHeaders } from './answers.ts';
import { withWords } from './candidate.ts';
import { fitsValues } from './cost-candidates.ts';
import { listNames, quote } from './phrasing.ts';

const maxAnswers = 5;
/** Limits the saved meanings to try, since each one takes a pass over the values of a column. */
const maxTriedMeanings = 20;

const listNewColumns = ({ corrected, origins }: SettledSheet): SheetColumn[] =>
  corrected.sheet.columns.filter(({ header }) => origins.get(header) === 'values');

const toRenaming = (label: string, gone: GoneColumn, { header }: SheetColumn): Answer => ({
  label,
  corrections: gone.corrections.map((each) => ({ ...each, header })),
});

/** Sorts columns by their distance from position `at`, because a renamed column usually stays in its place. */
const sortByDistance = <Item extends { readonly at: number }>(items: readonly Item[], at: number): Item[] =>
  items.toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at));

/**
 * Asks which column replaces a missing column of the saved key. With another key, every plan would be stored a second
 * time.
 */
export function askAboutLostKey(settled: SettledSheet): Question[] {
  const { corrected, gone, hasLostKey, added } = settled;
  if (!hasLostKey || corrected.listSources('objectId').length > 0) return [];
  const remaining = listHeaders(corrected.listSources('plan'));
  const lost = gone
    .filter(({ corrections }) => corrections.some(isKey))
    .at(remaining.filter((header) => added.has(header)).length);
  if (lost === undefined) return [];
  const others = listNewColumns(settled).filter(({ header }) => !remaining.includes(header));
  const answers = sortByDistance(others, lost.at)
    .slice(0, maxAnswers)
    .map((column) => toRenaming(`${quote(column.header)} takes its place`, lost, column));
  if (remaining.length > 0)
    answers.push({
      label: `Use only ${listNames(remaining)} as the key`,
      corrections: remaining.map((header) => keepMeaning(corrected, header)),
    });
  const text = `The saved key has lost its column ${quote(lost.name)}. Which column takes its place? With other values in the key, stored plans would get second IDs.`;
  return [{ text, headers: remaining, answers }];
}

export function askAboutNewColumns(settled: SettledSheet): Question[] {
  const { corrected, meanings } = settled;
  const open = settled.gone.filter((gone) => !hasSuccessor(settled, gone));
  if (open.length === 0) return [];
  return listNewColumns(settled).flatMap((column) => {
    const { header } = column;
    const meaning = meanings.get(header) ?? ignore;
    // If the new column's proposed meaning equals that of a missing column, no other missing column is offered.
    const same = settled.gone.filter((gone) => gone.meaning === meaning);
    const likely = same.length > 0 ? same.filter((gone) => open.includes(gone)) : open;
    const worded = withWords(column);
    const fitting = sortByDistance(likely, column.at)
      // Whether a column belongs to the key is a question of its own.
      .filter(({ corrections }) => corrections.some(isKey) === isKey({ header, meaning }))
      .slice(0, maxTriedMeanings)
      .filter(
        (gone) =>
          hasCorrectedValues(gone) ||
          gone.at === column.at ||
          fitsValues({ column: worded, targets: parseMeaning(gone.meaning) ?? [] }, corrected.sheet.notation),
      )
      .slice(0, maxAnswers);
    if (fitting.length === 0) return [];
    return {
      text: `${quote(header)} is new, and is read as ${meaning}. Is it a saved column under another header?`,
      headers: [header],
      answers: [
        ...fitting.map((gone) => toRenaming(`Yes, it was ${quote(gone.name)}`, gone, column)),
        { label: 'No, it is a new column', corrections: [keepMeaning(corrected, header)] },
      ],
    };
  });
}

const hasCorrectedValues = ({ corrections }: GoneColumn): boolean =>
  corrections.some(({ value }) => value !== undefined);

/**
 * Whether a new column already has the meaning of the missing column. A merely proposed meaning is not enough if the
 * missing column also had replacements for cell texts, which a proposal lacks.
 */
const hasSuccessor = ({ added, meanings, origins }: SettledSheet, gone: GoneColumn): boolean =>
  gone.meaning !== ignore &&
  [...added].some(
    (header) =>
      meanings.get(header) === gone.meaning &&
      (origins.get(header) !== 'values' || !hasCorrectedValues(gone)),
  );
