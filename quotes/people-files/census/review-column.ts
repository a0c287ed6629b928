/** Picks the values that show how a column was read. */

import type { ReviewedColumn } from '../../../files/columns/review.ts';
import type { CensusTable } from './census-table.ts';
import { findChoices } from './choices.ts';
import { toBase, toLabel } from './columns.ts';
import type { ReadColumn } from './read-columns.ts';
import { isStandIn, maskSecrets, mayBeSecret } from './secrets.ts';

const sampleCount = 3;
const maxValues = 20;

export function reviewColumn(column: ReadColumn, { refused }: CensusTable): ReviewedColumn {
  const { header, name, source, question } = column;
  const { choices, readAs } = findChoices(name) ?? {};
  const unreadable = refused.get(header) ?? new Set();
  const isFreeText = ['', 'id', 'familyId', 'notes'].includes(toBase(name ?? ''));
  const isShown = (text: string) =>
    !isStandIn(text) && !(isFreeText && (mayBeSecret(text) || maskSecrets(text) !== text));
  const all = [...column.readAs]
    .filter(([text]) => isShown(text))
    .map(([text, used]) => ({
      text,
      readAs: unreadable.has(used) ? undefined : (readAs?.(used) ?? (used === text ? undefined : used)),
      isUnreadable: unreadable.has(used),
      isCorrected: used !== text,
    }));
  const others = all.filter(
    ({ text, isUnreadable, isCorrected }) => text !== '' && !isUnreadable && !isCorrected,
  );
  const values = [
    ...all.filter(({ isUnreadable, isCorrected }) => isUnreadable || isCorrected),
    ...(choices || question ? others : others.slice(0, sampleCount)),
  ].slice(0, maxValues);
  return {
    header,
    meaning: name && toLabel(name),
    source,
    values,
    choices,
    question,
  };
}
