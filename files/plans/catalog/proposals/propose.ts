/**
 * Proposes a meaning (a mapping to plan values) for each column of a company's sheet. Nothing is stored until a person
 * accepts the proposal.
 */
import { count } from '../../../../src/lib/count.ts';
import { maxCustomFields } from '../../../../src/plan/custom.ts';
import { ignore } from '../../../columns/corrections.ts';
import { toBare } from '../../../sheets/doubts.ts';
import { textOf } from '../../../sheets/row.ts';
import { toFieldName } from '../../field-name.ts';
import { isEmpty } from '../cells.ts';
import { findColumn, parseCustomHeader } from '../columns.ts';
import { matchDeclared } from '../declared-fields.ts';
import { parseMeaning, type Target, writeMeaning } from '../meanings.ts';
import type { CatalogSheet, SheetColumn } from '../sheet.ts';
import { type Candidate, type WordedColumn, withWords } from './candidate.ts';
import { findCostCandidate, fitsValues } from './cost-candidates.ts';
import { proposeType } from './custom-type.ts';
import { listFieldCandidates } from './field-candidates.ts';
import { chooseServices, isKnownHeader } from './match-header.ts';
import { listNames } from './phrasing.ts';
import { listTexts, measure, measureReadable, most } from './values.ts';
import { hasAny, toWords } from './words.ts';

interface Proposal {
  /** The proposed meanings, by header. Columns whose meaning was already settled are left out. */
  readonly meanings: ReadonlyMap<string, string>;
  /** The headers of the columns that fill only a field of the organization's schema, so that nothing is guessed. */
  readonly declared: readonly string[];
  readonly warnings: readonly string[];
}

/** Limits the comparisons of rows in a sheet that repeats one header many times. */
const maxColumnsPerValue = 3;

/** @param settled the meanings of the columns that need no proposal, by header */
export function proposeMeanings(sheet: CatalogSheet, settled: ReadonlyMap<string, string>): Proposal {
  const columns = sheet.columns.map(withWords);
  const services = chooseServices(columns.map(({ words }) => words));
  const open = columns.filter(({ header }) => !settled.has(header));
  const fixed = columns.map((column) => ({
    column,
    targets: parseMeaning(settled.get(column.header) ?? ignore) ?? [],
    rank: 0,
  }));
  const declared = matchDeclared(sheet, open, listFieldNames(fixed.map(({ targets }) => targets)));
  const isPossible = (each: Candidate) => !declared.has(each.column.header) || outranksSchema(each);
  const costs = open.flatMap((column) => findCostCandidate(column, services) ?? []).filter(isPossible);
  const usable = costs.filter(
    (each) => fitsValues(each, sheet.notation) && !isUnderOtherHeading(each, sheet),
  );
  const candidates = [
    ...open.flatMap((column) => keepOwnHeader(column, sheet)),
    ...usable,
    ...open.flatMap((column) => listFieldCandidates(column, sheet)),
  ].filter(isPossible);
  const chosen = choose(
    candidates,
    fixed.filter(({ targets }) => targets.length > 0),
    sheet,
  );
  const targets = new Map<SheetColumn, readonly Target[]>(chosen.map((each) => [each.column, each.targets]));
  completeId(targets, open);
  const onlyDeclared = addDeclaredFields(targets, open, declared);
  const unused = costs.filter(({ column }) => !targets.has(column)).map(({ column }) => column.header);
  const ignored = addCustomFields(targets, open, sheet);
  const warnings = [
    unused.length > 0 &&
      `Not read as cost sharing, because the values are in another form, a heading above changes their meaning, or another column has the same one: ${listNames(unused)}.`,
    ignored.length > 0 &&
      `A plan has at most ${maxCustomFields} fields of your own, so this ignores ${count(ignored.length, 'column')}: ${listNames(ignored)}. To keep one, ignore another.`,
  ];
  return {
    meanings: new Map(open.map((column) => [column.header, writeMeaning(targets.get(column) ?? [])])),
    declared: onlyDeclared,
    warnings: warnings.filter((text) => text !== false),
  };
}

/** What identifies a plan, or what no plan can do without. */
const essentials = ['objectId', 'revision', 'plan', 'planName', 'planYear', 'planType', 'deductible'];

/**
 * Whether a column keeps a built-in meaning, although the schema has a field with its name. A weaker guess gives way,
 * because it would make a private value one that can be published.
 */
const outranksSchema = ({ column, targets }: Candidate): boolean =>
  targets.some(({ name }) => essentials.includes(name) || toBare(name) === toBare(column.title));

/**
 * Proposes the usual meaning for a header that Planbase's exports write. A company may use such a header for something
 * else. So most columns, such as `revision`, also need fitting cells, and a single common word, such as `market`, is
 * matched like any other header instead.
 */
function keepOwnHeader(column: WordedColumn, { notation }: CatalogSheet): Candidate[] {
  const { title } = column;
  const own = [{ column, targets: [{ name: title }], rank: -Infinity }];
  if (title === 'objectId') return own;
  if (title === 'revision') return measure(column, (text) => /^r\d{16}$/.test(text)) >= most ? own : [];
  const read = findColumn(title)?.read;
  if (read === undefined || (/^[a-z]+$/.test(title) && isKnownHeader(title))) return [];
  // Headers such as `benefit period` or `service area deductible` are everyday English, too.
  const fits = listTexts(column).length === 0 || measureReadable(column, read, notation) >= most;
  return fits || parseCustomHeader(title) !== undefined ? own : [];
}

/**
 * Whether a group heading above the header changes what a column means. Group headings are not mapped, so a deductible
 * below "Out-of-network" or "Family" would otherwise pass for the individual one in network.
 */
export function isUnderOtherHeading(
  { column, targets }: Candidate,
  { table, headerRow }: CatalogSheet,
): boolean {
  const above = table.beginning[headerRow - 2] ?? [];
  const text = textOf(above.slice(0, column.at + 1).findLast(textOf));
  const heading = toWords(text);
  const adds = (word: string, opposite: string) =>
    heading.includes(word) && !heading.includes(opposite) && !hasAny(column.words, `${word} ${opposite}`);
  if (adds('out', 'in')) return true;
  // A text that begins in the first column is a title, such as "Family plans."
  if (text === textOf(above[0])) return false;
  return targets.some(({ name }) => findColumn(name)?.kind === 'price')
    ? adds('plan-pays', 'member') || adds('after-deductible', 'no-deductible')
    : adds('family', 'individual') || adds('drug', 'medical');
}

/** Assigns each plan value to its best-ranked column, and to columns that complement that column (see `completes`). */
function choose(
  candidates: readonly Candidate[],
  fixed: readonly Candidate[],
  sheet: CatalogSheet,
): Candidate[] {
  const chosen = [...fixed];
  for (const candidate of candidates.toSorted((a, b) => a.rank - b.rank || a.column.at - b.column.at)) {
    if (chosen.some(({ column }) => column === candidate.column)) continue;
    const rivals = chosen.filter(({ targets }) =>
      targets.some(({ name }) => candidate.targets.some((own) => own.name === name)),
    );
    if (rivals.length < maxColumnsPerValue && rivals.every((rival) => completes(candidate, rival, sheet)))
      chosen.push(candidate);
  }
  return chosen;
}

/** Whether two columns have the copay and the coinsurance of one price, or are never filled in the same row. */
export function completes(one: Candidate, other: Pick<Candidate, 'column'>, { rows }: CatalogSheet): boolean {
  const kind = findColumn(one.targets[0]?.name ?? '')?.kind;
  if ((kind !== 'price' && kind !== 'amount') || one.column.title === other.column.title) return false;
  const hasShares = ({ column }: typeof other) => hasAny(column.words, 'coinsurance percent');
  if (kind === 'price' && hasShares(one) !== hasShares(other)) return true;
  return rows.every(
    ({ cells }) => isEmpty(cells[one.column.at] ?? '') || isEmpty(cells[other.column.at] ?? ''),
  );
}

type Targets = Map<SheetColumn, readonly Target[]>;

/**
 * Finds columns for the two parts of a plan's ID, its key and its year, if they are not mapped yet. The key falls back
 * to an unused column titled "Plan," or else to the plan's name. The year falls back to that of the effective date.
 */
function completeId(targets: Targets, open: readonly WordedColumn[]): void {
  const fills = (column: SheetColumn, name: string) =>
    targets.get(column)?.some((target) => target.name === name);
  const has = (name: string) => [...targets.keys()].some((column) => fills(column, name));
  if (has('objectId')) return;
  if (!has('plan')) {
    const plain = open.find((column) => column.words.join() === 'plan' && !targets.has(column));
    const name = open.find((column) => fills(column, 'planName'));
    if (plain !== undefined) targets.set(plain, [{ name: 'plan' }]);
    else if (name !== undefined) targets.set(name, [{ name: 'plan' }, { name: 'planName' }]);
  }
  const start = open.find((column) => fills(column, 'validFrom') && listTexts(column).length > 0);
  if (!has('planYear') && start !== undefined)
    targets.set(start, [{ name: 'validFrom' }, { name: 'planYear' }]);
}

const listFieldNames = (targets: Iterable<readonly Target[]>): Set<string> =>
  new Set([...targets].flat().flatMap(({ name }) => parseCustomHeader(name)?.name ?? []));

/** Gives columns their fields of the schema, beside any built-in meaning. Returns the headers of those without one. */
function addDeclaredFields(
  targets: Targets,
  open: readonly SheetColumn[],
  declared: ReadonlyMap<string, string>,
): string[] {
  const headers: string[] = [];
  for (const column of open) {
    const [name, builtIn = []] = [declared.get(column.header), targets.get(column)];
    if (name === undefined || builtIn.some(({ half }) => half !== undefined)) continue;
    targets.set(column, [...builtIn, { name }]);
    if (builtIn.length === 0) headers.push(column.header);
  }
  return headers;
}

/** Makes a custom field of each remaining column. Returns the headers that exceed the limit of custom fields. */
function addCustomFields(targets: Targets, open: readonly SheetColumn[], sheet: CatalogSheet): string[] {
  const names = listFieldNames(targets.values());
  const remaining = open.filter((column) => !targets.has(column));
  const room = Math.max(0, maxCustomFields - names.size);
  for (const column of remaining.slice(0, room)) {
    const name = toFieldName((column.title || column.header).replace(/^custom /, ''), names);
    names.add(name);
    targets.set(column, [{ name: `custom ${name} (${proposeType(column, sheet)})` }]);
  }
  return remaining.slice(room).map(({ header }) => header);
}
