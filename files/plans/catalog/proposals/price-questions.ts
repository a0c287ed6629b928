/** Asks about numbers in prices that can be read in two ways. */

import { count } from '../../../../src/lib/count.ts';
import { toPlain } from '../../../columns/corrections.ts';
import { textOf } from '../../../sheets/row.ts';
import { findCellNotation, isEmpty, isFault, readCell } from '../cells.ts';
import type { CorrectedSheet, Source } from '../corrected-sheet.ts';
import { type Target, terms } from '../meanings.ts';
import { readBareNumber, readCatalogPrice, writeCatalogPrice, writePercent } from '../prices.ts';
import type { Answer, Question } from '../review-types.ts';
import type { SettledSheet } from '../settle-columns.ts';
import { changeTargets, findAnswered, listHeaders, replaceValues, toCustomField } from './answers.ts';
import { listExamples, listNames, quote } from './phrasing.ts';
import { listTexts } from './values.ts';
import { askAboutDollars, askAboutWording } from './wording-questions.ts';
import { hasAny, toWords, type Words } from './words.ts';

interface Prices extends Source {
  readonly words: Words;
  /** The numbers without a sign or a word that says whether they are dollars. */
  readonly bare: readonly { readonly text: string; readonly number: number }[];
  /** The percentages, from 0 to 1, whose cells do not say whether the member or the plan pays them. */
  readonly shares: readonly number[];
  /** From 0 to 1, the percentages that are called coinsurance. Some insurers use that word for their own share. */
  readonly coinsurances: readonly number[];
  /** The share, from 0 to 1, in each cell that has a percentage or a fraction, by the whole text of the cell. */
  readonly shareByText: ReadonlyMap<string, number>;
  readonly hasDollars: boolean;
}

/** Benefits for which 20 or 80 is as likely a percentage as a copay. */
const usuallyShared =
  /dental|orthodontia|hospital|inpatient|outpatient-|imaging|equipment|specialty|childbirth|^out-of-network/;

/** Benefits for which a sheet often has an allowance, the most that the plan pays, instead of a price. */
const usuallyAllowance = /orthodontia|infertility|glasses|hearing|^out-of-network benefit eye/;
/** Benefits for which a sheet often has the number of covered visits or days instead of a price. */
const usuallyCounted = /chiropractic|acupuncture|therapy|nursing|home-health/;

const isFraction = ({ number }: { readonly number: number }): boolean => number > 0 && number < 1;

function describePrices(source: Source, { notation }: CorrectedSheet): Prices {
  const bare: { text: string; number: number }[] = [];
  const shares: number[] = [];
  const coinsurances: number[] = [];
  const shareByText = new Map<string, number>();
  let hasDollars = false;
  for (const [written, value] of source.column.values) {
    const cell = source.take(value.cell);
    if (isEmpty(cell) || isFault(cell)) continue;
    const text = textOf(cell);
    const ownNotation = findCellNotation(cell, notation);
    const number = readBareNumber(text, ownNotation)?.number;
    if (number) bare.push({ text, number });
    hasDollars ||= text.includes('$');
    const lacksPayer = text.includes('%') && !/you pay|100 ?% covered|^covered/i.test(text);
    const price = lacksPayer ? readCatalogPrice(text, ownNotation) : undefined;
    if (price !== undefined) {
      (/co-?ins/i.test(text) ? coinsurances : shares).push(price.coinsurance ?? 0);
      shareByText.set(written, price.coinsurance ?? 0);
    } else if (number && (number < 1 || hasOnlyShares(source.target)))
      shareByText.set(written, toShare(number));
  }
  if (hasOnlyShares(source.target)) for (const { number } of bare) shares.push(toShare(number));
  const words = toWords(source.column.title);
  return { ...source, words, bare, shares, coinsurances, shareByText, hasDollars };
}

const toShare = (number: number): number => (number > 1 ? number / 100 : number);

const hasOnlyShares = ({ share }: Target): boolean => share === 'coinsurance' || share === 'plan pays';

export function askAboutPrices({ corrected, reusedHeaders }: SettledSheet): Question[] {
  const { chosen } = corrected;
  // A saved meaning may have been accepted while its column had no such values.
  const isStated = ({ column: { header } }: Prices) => chosen.has(header) && !reusedHeaders.has(header);
  const all = corrected.listPrices().map((source) => describePrices(source, corrected));
  const aboutPayer = askWhoPays(corrected, all, chosen);
  return [
    ...askAboutFractions(corrected, all),
    ...askAboutOnes(corrected, all),
    ...(aboutPayer.length > 0 ? aboutPayer : askWhoPaysCoinsurance(corrected, all, chosen)),
    ...askAboutDollars(corrected, all),
    ...askAboutUnit(corrected, all),
    ...askAboutPercentHeader(corrected, all),
    ...askAboutFullCoverage(corrected, all),
    ...all.flatMap((prices) => (isStated(prices) ? [] : askAboutLimit(corrected, prices))),
    ...all.flatMap((prices) => askAboutWording(corrected, prices)),
  ];
}

const toAnswer = (
  corrected: CorrectedSheet,
  open: readonly Prices[],
  label: string,
  share: Target['share'],
): Answer => ({
  label,
  corrections: changeTargets(corrected, open, () => ({ share })),
});

const hasOpenFractions = ({ target, bare }: Prices): boolean =>
  target.share === undefined && bare.some(isFraction);

function askAboutFractions(corrected: CorrectedSheet, all: readonly Prices[]): Question[] {
  const open = all.filter(hasOpenFractions);
  const example = open[0]?.bare.find(isFraction);
  if (example === undefined) return [];
  const headers = listHeaders(open);
  const percent = writePercent(example.number);
  const answers = [
    toAnswer(corrected, open, `The member pays ${percent}, and numbers above 1 are copays`, 'fractions'),
  ];
  if (open.every(({ bare }) => bare.every(({ number }) => number <= 1)))
    answers.push(toAnswer(corrected, open, `The plan pays ${percent}`, 'plan pays'));
  return [
    {
      text: `What do fractions such as ${quote(example.text)} mean in ${listNames(headers)}?`,
      headers,
      answers,
    },
  ];
}

function askAboutOnes(corrected: CorrectedSheet, all: readonly Prices[]): Question[] {
  if (!all.some(({ bare }) => bare.some(isFraction))) return [];
  return all
    .filter(({ target }) => !hasOnlyShares(target))
    .flatMap((prices) => {
      const { header } = prices.column;
      const isAnswered = findAnswered(corrected, prices.column);
      const ones = prices.bare
        .filter(({ text, number }) => number === 1 && !isAnswered(text))
        .map(({ text }) => text);
      if (ones.length === 0) return [];
      const readAs = (label: string, price: string) =>
        replaceValues(label, header, ones, (text) => text.replace(/^[\d.,]*\d/, () => price));
      return {
        text: `Other prices are fractions. What does 1 mean in ${quote(header)}?`,
        headers: [header],
        answers: [
          readAs('The member pays 100%', '100% coinsurance'),
          readAs('The plan pays 100%', 'No charge'),
          readAs('A $1 copay', '$1'),
        ],
      };
    });
}

/**
 * Asks whether the plan or the member pays the percentages. A high percentage in one column casts doubt on all columns:
 * next to 100% and 80%, 40% is the plan's share, too.
 */
function askWhoPays(
  corrected: CorrectedSheet,
  all: readonly Prices[],
  chosen: ReadonlySet<string>,
): Question[] {
  const unlabeled = all.filter(({ words }) => !words.includes('member'));
  const high = unlabeled
    .flatMap(({ shares, bare }) => [...shares, ...bare.filter(isFraction).map(({ number }) => number)])
    .filter(isHigh);
  const isSettled = ({ target: { share }, column }: Prices) =>
    share === 'plan pays' || (share !== undefined && chosen.has(column.header));
  // This question covers both sides of a column of pairs, because the answer to another question may apply a single
  // percentage to both sides.
  const withShares = new Set(unlabeled.filter(({ shares }) => shares.length > 0).map(({ column }) => column));
  const mayHaveShares = ({ shares, column, bare, hasDollars }: Prices) =>
    shares.length > 0 || (withShares.has(column) && (hasDollars || bare.length === 0));
  const open = unlabeled.filter((each) => mayHaveShares(each) && !isSettled(each) && !hasOpenFractions(each));
  if (high.length === 0 || open.every(({ shares }) => shares.length === 0)) return [];
  const headers = listHeaders(open);
  const example = high.find((share) => share < 1) ?? 1;
  // The high percentages may all be in a column that is already settled.
  const evidence = describeHighShares(corrected, open) ?? describeHighShares(corrected, unlabeled);
  // Bare numbers beside percentages are copays, and must stay so.
  const ofMember = changeTargets(corrected, open, ({ target, bare }) => ({
    share: target.share ?? (bare.length > 0 ? 'fractions' : 'coinsurance'),
  }));
  return [
    {
      text: `Who pays the percentages in ${listNames(headers)}? ${evidence} If the plan pays ${writePercent(example)}, the member's coinsurance is ${writePercent(1 - example)}. The answer applies to every row, so if only some percentages are the plan's share, correct them in the sheet.`,
      headers,
      answers: [
        toAnswer(corrected, open, 'The plan pays them', 'plan pays'),
        { label: 'The member pays them', corrections: ofMember },
      ],
    },
  ];
}

const isHigh = (share: number): boolean => share > 0.5;

const maxNamedCells = 3;

/** Counts the high percentages of some columns, and says where the first ones are. Undefined if there are none. */
function describeHighShares({ sheet }: CorrectedSheet, prices: readonly Prices[]): string | undefined {
  // A cell that fills several benefits has only one percentage, unless it is a pair.
  const sides = new Map(prices.map((each) => [`${each.column.at} ${each.target.half}`, each]));
  const high: string[] = [];
  let total = 0;
  for (const { cells, place } of sheet.rows.filter(({ isShifted }) => !isShifted)) {
    for (const { column, shareByText } of sides.values()) {
      const text = textOf(cells[column.at]);
      const share = shareByText.get(text);
      if (share === undefined) continue;
      total++;
      if (isHigh(share)) high.push(`${quote(text)} in row ${place.row} of ${quote(column.header)}`);
    }
  }
  if (high.length === 0) return undefined;
  const howMany = `${high.length.toLocaleString('en-US')} of ${count(total, 'percentage')}`;
  return `${howMany} ${high.length === 1 ? 'is' : 'are'} above 50%: ${listExamples([...new Set(high)], maxNamedCells)}.`;
}

/** A plan rarely pays less than this share, so a row with a lower percentage lists what the member pays. */
const minPlanShare = 0.3;

/** A member rarely pays more than half in network, so `80% coinsurance` may be the plan's share. */
function askWhoPaysCoinsurance(
  corrected: CorrectedSheet,
  all: readonly Prices[],
  chosen: ReadonlySet<string>,
): Question[] {
  // Skips columns with the header that an export writes, since their coinsurance is always the member's share.
  const foreign = all.filter(({ column, target }) => column.title !== target.name);
  const inNetwork = foreign.filter(
    ({ target, words }) => target.name.startsWith('benefit ') && !words.includes('member'),
  );
  if (!inNetwork.some(({ coinsurances }) => coinsurances.some(isHigh))) return [];
  const isDoubtful = corrected.sheet.rows.some(({ cells }) => {
    const shares = inNetwork.flatMap(
      ({ column, take }) =>
        readCell(take(cells[column.at] ?? ''), readCatalogPrice, corrected.notation).value?.coinsurance ?? [],
    );
    return isHigh(Math.max(...shares)) && Math.min(...shares) >= minPlanShare;
  });
  if (!isDoubtful) return [];
  const asShares = foreign.map((each) => ({ ...each, shares: [...each.shares, ...each.coinsurances] }));
  return askWhoPays(corrected, asShares, chosen);
}

/** `Orthodontia: $1,500` and `Skilled nursing: 60` are more often limits than copays. */
function askAboutLimit(corrected: CorrectedSheet, prices: Prices): Question[] {
  const { column, target, words, bare, hasDollars } = prices;
  if (target.share !== undefined || column.title === target.name || hasAny(words, 'copay cost member'))
    return [];
  const allowance =
    usuallyAllowance.test(target.name) &&
    listTexts(column).find((text) => /^(?:\$[1-9]|[1-9][\d,]{2})[\d.,]*$/.test(text));
  const visits =
    usuallyCounted.test(target.name) && !hasDollars && bare.find(({ number }) => number > 1)?.text;
  const example = allowance || visits;
  if (!example) return [];
  const { header } = column;
  // One number that is confirmed as it stands answers for the whole column.
  const isAnswered = corrected.corrections.some(
    ({ header: written, value, meaning }) => toPlain(written) === toPlain(header) && value === meaning,
  );
  if (isAnswered) return [];
  const answers = [
    replaceValues('A price', header, [example], (text) => text),
    { label: 'A limit, to keep as your own field', corrections: [toCustomField(corrected, column, 'text')] },
  ];
  const text = `Is ${quote(example)} in ${quote(header)} the member's price, or a limit on what the plan covers?`;
  return [{ text, headers: [header], answers }];
}

/** Asks whether the deductible applies to a coinsurance of 0%. It usually does, except for preventive care. */
function askAboutFullCoverage(corrected: CorrectedSheet, all: readonly Prices[]): Question[] {
  const open = all.filter(({ column, target, shares, take }) => {
    if (target.term !== undefined || /preventive|routine/.test(target.name)) return false;
    if (!hasOnlyShares(target) && !shares.includes(0)) return false;
    return corrected.sheet.rows.some((row) => {
      if (!/^(?:0|1|100)(?:\.0+)? ?%?$/.test(textOf(take(row.cells[column.at] ?? '')))) return false;
      const price = readCell(corrected.cell(row, target.name), readCatalogPrice, corrected.notation).value;
      return price && writeCatalogPrice(price) === 'No charge' && corrected.read(row, 'deductible').value;
    });
  });
  if (open.length === 0) return [];
  const headers = listHeaders(open);
  const answers = terms.map((term) => ({
    label: term === 'no deductible' ? 'No' : 'Yes',
    corrections: changeTargets(corrected, open, () => ({ term })),
  }));
  const text = `Does the deductible apply to the prices in ${listNames(headers)}? Otherwise, a coinsurance of 0% shows as "No charge".`;
  return [{ text, headers, answers, isOptional: true }];
}

/** Asks whether bare numbers are dollars or percentages. A dental sheet may write 100, 80, and 50 for percentages. */
function askAboutUnit(corrected: CorrectedSheet, all: readonly Prices[]): Question[] {
  const open = all.filter(({ target, words, bare, shares, hasDollars }) => {
    const isStated =
      target.share !== undefined || hasDollars || shares.length > 0 || hasAny(words, 'copay dollar');
    const couldBeShares = bare.length > 0 && bare.every(({ number }) => number > 1 && number <= 100);
    return !isStated && couldBeShares && usuallyShared.test(target.name);
  });
  return toUnitQuestion(corrected, open);
}

/** Under `Specialist Copay (%)`, 20 may be a percentage. */
function askAboutPercentHeader(corrected: CorrectedSheet, all: readonly Prices[]): Question[] {
  const open = all.filter(
    ({ target, words, bare }) =>
      target.share === undefined &&
      words.includes('percent') &&
      hasAny(words, 'copay dollar') &&
      !bare.some(isFraction) &&
      bare.some(({ number }) => number <= 100),
  );
  return toUnitQuestion(corrected, open);
}

function toUnitQuestion(corrected: CorrectedSheet, open: readonly Prices[]): Question[] {
  if (open.length === 0) return [];
  const headers = listHeaders(open);
  const answers = [
    toAnswer(corrected, open, 'Copays in dollars', 'fractions'),
    toAnswer(corrected, open, 'Percentages that the member pays', 'coinsurance'),
    toAnswer(corrected, open, 'Percentages that the plan pays', 'plan pays'),
  ];
  return [{ text: `Are the numbers in ${listNames(headers)} dollars or percentages?`, headers, answers }];
}
