/** Asks about defaults that the sheet or another default contradicts. */
import { count } from '../../../../src/lib/count.ts';
import { textOf } from '../../../sheets/row.ts';
import { findTypeInName } from '../cell-parts.ts';
import { isEmpty } from '../cells.ts';
import type { CorrectedSheet } from '../corrected-sheet.ts';
import { type Question, toDefault } from '../review-types.ts';
import type { SettledSheet } from '../settle-columns.ts';
import { findAnswered, maxCorrectedValues, replaceValues } from './answers.ts';
import { findTypedNames, offerColumns } from './offers.ts';
import { listNames, quote } from './phrasing.ts';

/** A dental DPPO is a PPO, too. */
const findKind = (text: string): string | undefined => findTypeInName(text)?.replace(/^D/, '');

/** Asks about names such as `Elm Gold HMO` under the default type PPO. Keeping the default is saved for each name. */
export function askAboutDefaultType(corrected: CorrectedSheet): Question[] {
  const given = corrected.defaults.get('planType');
  const column = given ? findTypedNames(corrected) : undefined;
  if (!given || column === undefined) return [];
  const isAnswered = findAnswered(corrected, column);
  const untyped = corrected.sheet.rows.filter((row) => isEmpty(corrected.cell(row, 'planType')));
  const names = [...new Set(untyped.map(({ cells }) => textOf(cells[column.at])))].filter(
    (name) => ![undefined, findKind(given)].includes(findKind(name)) && !isAnswered(name),
  );
  if (names.length === 0) return [];
  const offers = offerColumns(corrected, 'planType');
  const keep = replaceValues(
    `Use ${quote(given)} despite these names`,
    column.header,
    names.slice(0, maxCorrectedValues),
    (name) => name,
  );
  const advice = offers.length === 0 ? ' If the names are right, fill in those types in the sheet.' : '';
  const text = `New plans get the default type ${quote(given)}, but ${count(names.length, 'name has', 'names have')} another: ${listNames(names)}.${advice}`;
  return [{ text, headers: [], answers: [...offers, keep] }];
}

/** Asks about a saved first or last day of coverage that lies before the plans' year, as it does a year later. */
export function askAboutDefaultDates({ corrected, reusedDefaults }: SettledSheet): Question[] {
  return ['validFrom', 'validTo'].flatMap((name) => {
    const day = corrected.readDefault(name);
    if (typeof day !== 'string' || !reusedDefaults.has(name)) return [];
    const year = corrected.sheet.rows
      .filter((row) => isEmpty(corrected.cell(row, name)))
      .map((row) => corrected.read(row, 'planYear').value ?? corrected.readDefault('planYear'))
      .find((each) => Number(each) > Number(day.slice(0, 4)));
    if (year === undefined) return [];
    return {
      text: `The saved default for ${name} is ${day}, but the sheet has plans of ${year}.`,
      headers: [],
      answers: [{ label: 'Use no default', corrections: [toDefault(name, '')] }],
      defaultFor: name,
    };
  });
}
