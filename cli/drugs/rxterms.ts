/** Reads a release of RxTerms, in which the National Library of Medicine names each drug and links brands to generics. */
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import type { DrugName } from '../../src/plan/drugs/catalog.ts';
import type { DrugNames } from '../../src/plan/types.ts';
import { parseCsv } from '../../src/plan-files/sheets/csv.ts';
import { type Chunks, readText } from '../../src/plan-files/sheets/decode.ts';
import { textOf } from '../../src/plan-files/sheets/row.ts';
import { readRxcui, toLabel } from './records.ts';

export interface NamesFile {
  readonly name: string;
  read(): Chunks;
}

const required = ['RXCUI', 'GENERIC_RXCUI', 'DISPLAY_NAME', 'STRENGTH', 'IS_RETIRED'];
/** Ten times a release. */
const maxBytes = 64 * 2 ** 20;

/** A release has `|`, and a spreadsheet saves it with another delimiter. Returns undefined for any other file. */
export function findRxTermsDelimiter(beginning: string): string | undefined {
  const [header = ''] = beginning
    .trimStart()
    .toUpperCase()
    .split(/[\r\n]/, 1);
  return ['|', ',', ';', '\t'].find((delimiter) => {
    const columns = header.split(delimiter).map((name) => name.replaceAll('"', '').trim());
    return required.every((name) => columns.includes(name));
  });
}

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
    return toDrug((column) => toLabel(cells[columns.indexOf(column)] ?? ''), fault);
  });
  if (drugs.length === 0) throw new ExplainedError(`${name} has no drugs.`);
  const groups = [...groupBy(drugs, (drug) => drug.name)].sort(([a], [b]) => (a < b ? -1 : 1));
  return { items: groups.map(([each, group]) => toItem(each, group)) };
}

function toDrug(read: (column: string) => string | undefined, fault: (problem: string) => Error) {
  const [rxcui, genericRxcui] = ['RXCUI', 'GENERIC_RXCUI'].map((column) => {
    const code = readRxcui(read(column));
    if (code === undefined && read(column) !== undefined) throw fault(`has an unreadable ${column}`);
    return code?.toString();
  });
  const name = read('DISPLAY_NAME') ?? read('FULL_NAME');
  if (rxcui === undefined || name === undefined) throw fault('has no RXCUI or no name');
  return {
    rxcui,
    genericRxcui,
    name,
    strength: toLabel(`${read('STRENGTH') ?? ''} ${read('NEW_DOSE_FORM') ?? ''}`),
    fullName: read('FULL_NAME'),
    genericName: read('BRAND_NAME') && findIngredients(read('FULL_GENERIC_NAME')),
    synonym: read('DISPLAY_NAME_SYNONYM'),
    isRetired: !/^(?:false|no|n|0|)$/i.test(read('IS_RETIRED') ?? ''),
  };
}

/** RxNorm writes `1 MG Dose 3 ML semaglutide 1.34 MG/ML Pen Injector`: amounts surround the ingredients. */
function findIngredients(fullName = ''): string | undefined {
  const parts = fullName.split(/[\d.]+ [A-Z%][A-Z/]*\b/).slice(0, -1);
  const names = parts.flatMap(
    (part) => /[a-z][a-z ,'-]{3,}/i.exec(part.replace(/\bdose\b/i, ''))?.[0].trim() ?? [],
  );
  return toLabel([...new Set(names)].join(' / '));
}

function toItem(name: string, drugs: readonly ReturnType<typeof toDrug>[]): DrugName {
  const alike = groupBy(drugs, ({ strength, isRetired }) => (isRetired ? undefined : strength));
  const products = drugs.map(({ rxcui, genericRxcui, fullName, isRetired, ...drug }) => {
    // A shopper must be able to tell the products of one name apart.
    const isClear = drugs.length === 1 || (drug.strength && alike.get(drug.strength)?.length === 1);
    const strength = isClear ? drug.strength : (fullName ?? drug.strength);
    return {
      rxcui,
      ...(strength && { strength }),
      ...(genericRxcui && { genericRxcui }),
      ...(isRetired && { isRetired }),
    };
  });
  const genericName = drugs.find((drug) => drug.genericName)?.genericName;
  const synonym = drugs.find((drug) => drug.synonym)?.synonym;
  const toAmount = (strength = '') => Number.parseFloat(strength.replaceAll(',', '')) || 0;
  products.sort((a, b) => toAmount(a.strength) - toAmount(b.strength) || Number(a.rxcui) - Number(b.rxcui));
  return { name, ...(genericName && { genericName }), ...(synonym && { synonym }), products };
}
