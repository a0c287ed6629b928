/** Asks which column to use if several ("rivals") match the same plan value. */
import type { Correction } from '../../../columns/corrections.ts';
import { textOf } from '../../../sheets/row.ts';
import { readCell, splitPair, toComparable } from '../cells.ts';
import { findColumn } from '../columns.ts';
import { type CorrectedSheet, type Source, toSource } from '../corrected-sheet.ts';
import { type Target, writeMeaning } from '../meanings.ts';
import type { Answer, Question } from '../review-types.ts';
import type { SheetColumn, SheetRow } from '../sheet.ts';
import { keepMeaning, listCustomColumns, listHeaders, listTargets, toCustomField } from './answers.ts';
import { type Candidate, type WordedColumn, withWords } from './candidate.ts';
import { findCostCandidate, fitsValues } from './cost-candidates.ts';
import { listFieldCandidates } from './field-candidates.ts';
import { chooseServices } from './match-header.ts';
import { quote } from './phrasing.ts';
import { completes, isUnderOtherHeading } from './propose.ts';
import { measure } from './values.ts';

export function askAboutRivals(corrected: CorrectedSheet, chosen: ReadonlySet<string>): Question[] {
  const { sheet } = corrected;
  if (chosen.size === sheet.columns.length) return [];
  const columns = sheet.columns.map(withWords);
  const services = chooseServices(columns.map(({ words }) => words));
  const costs = columns
    .flatMap((column) => findCostCandidate(column, services) ?? [])
    .filter((each) => !isUnderOtherHeading(each, sheet));
  const open = costs.filter((each) => !chosen.has(each.column.header) && fitsValues(each, sheet.notation));
  const aboutPairs = open.flatMap((each) => askAboutPair(corrected, each, costs));
  const unused = new Set(listCustomColumns(corrected).map(({ header }) => header));
  const isUnused = ({ header }: SheetColumn) =>
    unused.has(header) && !chosen.has(header) && !aboutPairs.some(({ headers }) => headers.includes(header));
  const rivals = [
    ...open.filter(({ column }) => isUnused(column)),
    ...columns.filter(isUnused).flatMap((column) => listRivalFields(corrected, column)),
  ];
  return [
    ...aboutPairs,
    ...rivals.flatMap((rival) => askAboutRival(corrected, rival)),
    ...[...corrected.columns.keys()].flatMap((name) => askAboutParts(corrected, name, chosen)),
  ];
}

/** Lists the fields that a column could fill, except the key and the name: a plan often has several codes and names. */
const listRivalFields = ({ sheet }: CorrectedSheet, column: WordedColumn): Candidate[] =>
  listFieldCandidates(column, sheet).filter(({ targets }) =>
    targets.every(({ name }) => name !== 'plan' && name !== 'planName'),
  );

const readSource = ({ notation }: CorrectedSheet, { column, target, convert }: Source, { cells }: SheetRow) =>
  readCell(convert(cells[column.at] ?? ''), findColumn(target.name)?.read ?? String, notation);

/** Finds a row in which both columns have a readable value, and the values differ. */
function findDisagreement(corrected: CorrectedSheet, one: Source, other: Source): SheetRow | undefined {
  return corrected.sheet.rows.find((row) => {
    const [a, b] = [one, other].map((source) => toComparable(readSource(corrected, source, row).value));
    return a !== undefined && b !== undefined && a.toLowerCase() !== b.toLowerCase();
  });
}

function describeDisagreement(
  name: string,
  { cells, place }: SheetRow,
  columns: readonly SheetColumn[],
): string {
  const values = columns.map(({ header, at }) => `${quote(textOf(cells[at]))} in ${quote(header)}`);
  return `Several columns could be read as ${name}, but row ${place.row} has ${values.join(' and ')}. Which is right?`;
}

/** Columns that are proposed as the parts of one price may contradict each other, as `30%` and `20%` do. */
function askAboutParts(corrected: CorrectedSheet, name: string, chosen: ReadonlySet<string>): Question[] {
  const sources = corrected.listSources(name);
  const headers = listHeaders(sources);
  if (headers.length < 2 || headers.every((header) => chosen.has(header))) return [];
  const row = corrected.sheet.rows.find(
    (each) =>
      corrected.read(each, name).kind === 'unreadable' &&
      sources.every((source) => readSource(corrected, source, each).kind !== 'unreadable'),
  );
  if (row === undefined) return [];
  const answers = sources.map(({ column }) => {
    const others = sources.filter((source) => source.column !== column);
    return {
      label: `Use ${quote(column.header)}`,
      corrections: replaceWinners(corrected, column, listTargets(corrected, column.header), others),
    };
  });
  const keep = {
    label: 'Combine them, and report such cells as unreadable',
    corrections: headers.map((header) => keepMeaning(corrected, header)),
  };
  const text = describeDisagreement(
    name,
    row,
    sources.map(({ column }) => column),
  );
  return [{ text, headers, answers: [...answers, keep] }];
}

/** @param rival a column that became a custom field, because another one has its meaning */
function askAboutRival(corrected: CorrectedSheet, rival: Candidate): Question[] {
  const { column, targets } = rival;
  const winners = targets
    .flatMap(({ name }) => corrected.listSources(name))
    .filter((source) => !completes(rival, { column: withWords(source.column) }, corrected.sheet));
  for (const target of targets) {
    const own = toSource(column, target, [], corrected.notation);
    for (const winner of winners.filter((each) => each.target.name === target.name)) {
      const row = findDisagreement(corrected, winner, own);
      if (row === undefined) continue;
      const used = winner.column.header;
      return [
        {
          text: describeDisagreement(target.name, row, [winner.column, column]),
          headers: [used, column.header],
          answers: [
            { label: `Use ${quote(used)}`, corrections: [keepMeaning(corrected, column.header)] },
            {
              label: `Use ${quote(column.header)}`,
              corrections: replaceWinners(corrected, column, targets, winners),
            },
            ...(column.title === winner.column.title ? offerOutOfNetwork(corrected, rival) : []),
          ],
        },
      ];
    }
  }
  return [];
}

/**
 * Returns corrections that move `targets` from the columns now in use (`winners`) to `rival`. A column that is left
 * without a target becomes a custom field.
 */
function replaceWinners(
  corrected: CorrectedSheet,
  rival: SheetColumn,
  targets: readonly Target[],
  winners: readonly Source[],
): Correction[] {
  const lost = winners.map(({ target }) => target);
  const columns = [...new Set(winners.map(({ column }) => column))];
  const present = columns.flatMap(({ header }) => listTargets(corrected, header));
  // If the plan year is read from the effective date, the year moves to the new date column, too.
  const year = lost.some(({ name }) => name === 'validFrom')
    ? present.filter(({ name }) => name === 'planYear')
    : [];
  const ofWinners = columns.map((column) => {
    const rest = listTargets(corrected, column.header).filter(
      (target) => ![...lost, ...year].includes(target),
    );
    return rest.length > 0
      ? { header: column.header, meaning: writeMeaning(rest) }
      : toCustomField(corrected, column);
  });
  return [{ header: rival.header, meaning: writeMeaning([...targets, ...year]) }, ...ofWinners];
}

/** Offers to read a column as out of network, because a sheet often repeats its headers for those values. */
function offerOutOfNetwork(corrected: CorrectedSheet, { column: { header }, targets }: Candidate): Answer[] {
  const outside = targets.map((target): Target => ({ ...target, name: `out-of-network ${target.name}` }));
  if (targets.some(({ name }) => name.startsWith('out-of-network '))) return [];
  if (outside.some(({ name }) => !findColumn(name) || corrected.columns.has(name))) return [];
  return [
    {
      label: `${quote(header)} is out of network`,
      corrections: [{ header, meaning: writeMeaning(outside) }],
    },
  ];
}

/**
 * Asks what a pair such as `$500/$1,500` means. It is usually individual/family. But if the family's amount has a
 * column of its own, the pair is more likely in and out of network.
 */
function askAboutPair(corrected: CorrectedSheet, pair: Candidate, costs: readonly Candidate[]): Question[] {
  const {
    column,
    targets: [first, second],
  } = pair;
  if (first === undefined || !second?.name.startsWith('family') || column.words.includes('family')) return [];
  const family = costs.find(({ targets }) => targets[0]?.name === second.name)?.column;
  if (family === undefined || family.values.size === 0) return [];
  const hasPairs = measure(family, (text) => splitPair(text).length === 2) > 0;
  const ofPair = corrected.listSources(second.name).find((source) => source.column.header === column.header);
  const ofFamily = toSource(family, { name: second.name }, [], corrected.notation);
  if (!hasPairs && ofPair !== undefined && findDisagreement(corrected, ofPair, ofFamily) === undefined)
    return [];
  // If a third column has the individual amount, the conflict is with that column, so this question does not apply.
  if (corrected.listSources(first.name).some((source) => source.column.header !== column.header)) return [];
  const { header } = column;
  const byNetwork = (name: string) => `${name} / out-of-network ${name}`;
  const answers = [
    {
      label: 'In and out of network',
      corrections: [
        { header, meaning: byNetwork(first.name) },
        { header: family.header, meaning: hasPairs ? byNetwork(second.name) : second.name },
      ],
    },
    {
      label: 'Individual and family',
      corrections: [{ header, meaning: writeMeaning(pair.targets) }, toCustomField(corrected, family)],
    },
  ];
  const text = `${quote(header)} has two amounts in a cell, although the sheet also has ${quote(family.header)}. What are the two amounts?`;
  return [{ text, headers: [header, family.header], answers }];
}
