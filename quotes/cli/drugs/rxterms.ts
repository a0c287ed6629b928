/** Reads a release of RxTerms, in which the National Library of Medicine names each drug and links brands to generics. */

import { findRxTermsDelimiter } from '../../../files/drugs/recognize.ts';
import { parseCsv } from '../../../files/sheets/csv.ts';
import { textOf } from '../../../files/sheets/row.ts';
import { type Chunks, readText } from '../../../files/text/decode.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { groupBy } from '../../../src/lib/group-by.ts';
import type { DrugNames } from '../../../src/plan/types.ts';
import { type DrugName, toMedicine } from '../../rules/drugs/catalog.ts';
import { salts, toWords } from '../../rules/drugs/label-words.ts';
import { readRxcui, toLabel } from './records.ts';

export interface NamesFile {
  readonly name: string;
  read(): Chunks;
}

/** Ten times a release. */
const maxBytes = 64 * 2 ** 20;

async function readRows({ name, read }: NamesFile): Promise<string[][]> {
  try {
    const text = await readText(read(), maxBytes);
    const batches = await Array.fromAsync(
      parseCsv(() => new Blob([text]).stream(), findRxTermsDelimiter(text) ?? '|'),
    );
    return batches.flat().map((cells) => cells.map(textOf));
  } catch (cause) {
    throw cause instanceof ExplainedError
      ? new ExplainedError(`${name}: ${cause.message}`, { cause })
      : cause;
  }
}

/** @throws {ExplainedError} if a line is unreadable: without its generic, a brand would count as not covered */
export async function readRxTerms(file: NamesFile): Promise<DrugNames> {
  const { name } = file;
  const rows = await readRows(file);
  const headerAt = rows.findIndex((cells) => cells.some(Boolean));
  const columns = (rows[headerAt] ?? []).map((column) => column.toUpperCase());
  const drugs = rows.flatMap((cells, at) => {
    if (at <= headerAt || !cells.some(Boolean)) return [];
    const fault = (problem: string) => new ExplainedError(`${name}: line ${at + 1} ${problem}.`);
    if (cells.length !== columns.length)
      throw fault(`has ${cells.length} of ${columns.length} columns, so the file is cut off or damaged`);
    return toDrug((column) => cells[columns.indexOf(column)] ?? '', fault);
  });
  if (drugs.length === 0) throw new ExplainedError(`${name} has no drugs.`);
  const groups = [...groupBy(joinPackages(drugs), (drug) => drug.name)].sort(([a], [b]) => (a < b ? -1 : 1));
  return { items: groups.map(([each, group]) => toItem(each, group)) };
}

type Drug = ReturnType<typeof toDrug> & { readonly medicine?: string };

function toDrug(readCell: (column: string) => string, fault: (problem: string) => Error) {
  const read = (column: string) => toLabel(readCell(column));
  const [rxcui, genericRxcui] = ['RXCUI', 'GENERIC_RXCUI'].map((column) => {
    const code = readRxcui(read(column));
    if (code === undefined && read(column) !== undefined) throw fault(`has an unreadable ${column}`);
    return code?.toString();
  });
  const name = read('DISPLAY_NAME') ?? read('FULL_NAME');
  if (rxcui === undefined || name === undefined) throw fault('has no RXCUI or no name');
  // Not a label, which is cut short: long names differ only at the end.
  const generic = readCell('FULL_GENERIC_NAME').replaceAll(/\s+/g, ' ').trim();
  const fullName = read('FULL_NAME');
  const brand = read('BRAND_NAME');
  const isPack = generic.startsWith('{');
  const ingredients = findIngredients(generic);
  const isSimple = !brand && !ingredients?.includes(' / ');
  const strength = toLabel(`${read('STRENGTH') ?? ''} ${read('NEW_DOSE_FORM') ?? ''}`);
  return {
    rxcui,
    ...(genericRxcui && { genericRxcui }),
    name,
    strength: strength ?? (brand && !isPack ? toLabel(generic) : undefined),
    fullName,
    generic,
    genericName: brand && (ingredients ?? toLabel(generic) ?? brand),
    // Display names leave out salts, and some call an ingredient by another name: divalproex is under Valproate.
    qualifiers: isPack
      ? []
      : [...new Set(toWords(ingredients))].filter((word) => isSimple || salts.has(word)),
    synonym: read('DISPLAY_NAME_SYNONYM'),
    isSuppressed: read('SUPPRESS_FOR') !== undefined,
    isRetired: !/^(?:false|no|n|0|)$/i.test(read('IS_RETIRED') ?? ''),
  };
}

/** RxNorm writes `1 MG Dose 3 ML semaglutide 1.34 MG/ML Pen Injector`: amounts surround the ingredients. */
function findIngredients(fullName: string): string | undefined {
  const parts = fullName.split(/(?<![\w-])[\d.]+ [A-Z%][A-Z/]*\b/).slice(0, -1);
  const names = parts.flatMap(
    (part) =>
      /[a-z][\w ,'-]{3,}/i.exec(part.replace(/\b(?:doses?|a?nda\d+|bla\d+)\b/gi, ''))?.[0].trim() ?? [],
  );
  return toLabel([...new Set(names)].join(' / '));
}

/** In a syringe, vial or auto-injector, the volume is the dose, and so it stays. */
function withoutPackage(generic: string): string {
  const anyPackage = /^(?:(?:[\d.]+ mg(?:, [\d.]+ mg)* dose|[\d.]+ (?:unt doses|actuat)|a?nda\d+|bla\d+) )+/;
  const name = generic.toLowerCase().replace(anyPackage, '');
  return /(?:pen injector|cartridge)$/.test(name)
    ? name.replace(/^[\d.]+ ml /, '').replace(anyPackage, '')
    : name;
}

/** Gives all packages of a medicine the code that most of them have by default, so that few need `medicine`. */
function joinPackages(drugs: readonly Drug[]): Drug[] {
  const generics = new Map(drugs.map(({ rxcui, generic }) => [rxcui, generic]));
  const byName = groupBy(drugs, (drug) => withoutPackage(generics.get(toMedicine(drug)) ?? drug.generic));
  return [...byName].flatMap(([name, packages]) => {
    const [[medicine] = []] = [...groupBy(packages, toMedicine)].sort(
      ([a, ofA], [b, ofB]) => ofB.length - ofA.length || Number(a) - Number(b),
    );
    if (name === '' || medicine === undefined) return packages;
    return packages.map((drug) => (toMedicine(drug) === medicine ? drug : { ...drug, medicine }));
  });
}

function toItem(name: string, drugs: readonly Drug[]): DrugName {
  // What is true of all products goes with the name, and the rest with each strength.
  const shared =
    drugs[0]?.qualifiers.filter((word) => drugs.every((drug) => drug.qualifiers.includes(word))) ?? [];
  const describe = ({ strength, qualifiers }: Drug) => {
    const said = [...shared, ...toWords(`${name} ${strength}`)];
    const own = qualifiers.filter((word) => !said.includes(word));
    return strength && own.length > 0 ? toLabel(`${strength} (${own.join(' ')})`) : strength;
  };
  const alike = groupBy(drugs, (drug) => (drug.isRetired ? undefined : describe(drug)));
  const products = drugs.map((drug) => {
    const { rxcui, genericRxcui, medicine, fullName, isSuppressed, isRetired } = drug;
    // A shopper must be able to tell the products of one name apart.
    const short = describe(drug);
    const isClear = drugs.length === 1 || (short && alike.get(short)?.length === 1);
    const strength = isClear ? short : (fullName ?? short);
    return {
      rxcui,
      ...(strength && { strength }),
      ...(genericRxcui && { genericRxcui }),
      ...(medicine && { medicine }),
      ...(isSuppressed && { isSuppressed }),
      ...(isRetired && { isRetired }),
    };
  });
  const brand = drugs.find((drug) => drug.genericName);
  const genericName = brand && withoutSalts(brand, shared);
  const given = drugs.find((drug) => drug.synonym)?.synonym;
  const named = toWords([name, genericName, given].join('; '));
  const synonym = toLabel([given ?? [], shared.filter((word) => !named.includes(word))].flat().join('; '));
  const toAmount = (strength = '') => Number.parseFloat(strength.replaceAll(',', '')) || 0;
  products.sort((a, b) => toAmount(a.strength) - toAmount(b.strength) || Number(a.rxcui) - Number(b.rxcui));
  return { name, ...(genericName && { genericName }), ...(synonym && { synonym }), products };
}

/** A brand's ingredients must not name a salt that only some of its products have. */
function withoutSalts({ genericName = '', qualifiers }: Drug, kept: readonly string[]): string {
  const isDropped = (word: string) =>
    toWords(word).some((salt) => qualifiers.includes(salt) && !kept.includes(salt));
  return genericName.replaceAll(/(?<=\w) (\w+)/g, (whole, word) => (isDropped(word) ? '' : whole));
}
