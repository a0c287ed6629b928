/** What a shopper can choose under one name: a dose of a medicine, whatever its package. */
import { groupBy } from '../../../src/lib/group-by.ts';
import { type DrugName, type Product, toMedicine } from './catalog.ts';
import { broaderForms, toStandardWord } from './label-words.ts';
import { type Amount, readLabel } from './strength.ts';

export interface Choice {
  /** The largest package, with a strength that leaves the package out. */
  readonly product: Product;
  /** Of its name and strength, in their standard spelling. */
  readonly words: ReadonlySet<string>;
  readonly amounts: readonly Amount[];
  /** What its pens deliver at once. */
  readonly penDoses: readonly Amount[];
  /** The milliliters in a syringe, vial or auto-injector, where the volume is the dose. */
  readonly doseVolume: number | undefined;
  readonly hours: number | undefined;
}

const penDoses = /(?<![\d.])[\d.]+ mg(?:, [\d.]+ mg){0,9} dose /i;
const volume = /(?<![/\d.])[\d.]+ ml\b/i;
const isPen = (text: string) => /\b(?:pen injector|cartridge)\b/i.test(text);
const round = (value: number) => Number(value.toPrecision(3));

export function listChoices(item: DrugName): Choice[] {
  const current = item.products.filter(({ isRetired, isSuppressed }) => !isRetired && !isSuppressed);
  const read = [...groupBy(current, toMedicine).values()].flatMap((packages) => readChoice(item, packages));
  // Stored names may not join packages, which must then still look different.
  const alike = groupBy(read, ({ dose }) => dose);
  return read.map(({ dose, ...choice }) =>
    dose && alike.get(dose)?.length === 1
      ? { ...choice, product: { ...choice.product, strength: dose } }
      : choice,
  );
}

function readChoice(item: DrugName, packages: readonly Product[]) {
  const [largest] = packages
    .map((product) => ({ product, ...readLabel((product.strength ?? item.name).replace(penDoses, '')) }))
    .sort((a, b) => (b.puffs ?? b.volume ?? 0) - (a.puffs ?? a.volume ?? 0));
  if (largest === undefined) return [];
  const { product, hours } = largest;
  const text = `${item.name} ${product.strength ?? ''}`;
  const words = readLabel(text).words.map(toStandardWord);
  const doses = packages.flatMap(
    ({ strength = '' }) => readLabel(penDoses.exec(strength)?.[0] ?? '').amounts,
  );
  const amounts = addUpSalts(largest.amounts, `${item.genericName} ${text}`);
  const isOneDose = /syringe|inject(?:or|ion)|applicator/i.test(text) && !isPen(text);
  const choice: Choice = {
    product,
    words: new Set(words.flatMap((word) => [word, ...(broaderForms.get(word) ?? [])])),
    amounts,
    penDoses: doses,
    doseVolume: isOneDose ? largest.volume : undefined,
    hours,
  };
  return { ...choice, dose: describeDose(item, choice) };
}

/** Labels give the total of the four amphetamine salts, and RxNorm gives each. */
function addUpSalts(amounts: readonly Amount[], names: string): readonly Amount[] {
  const [first] = amounts;
  if (first === undefined || amounts.length !== 4 || !/amphetamine/i.test(names)) return amounts;
  const value = round(amounts.reduce((sum, each) => sum + each.value, 0));
  return [{ ...first, written: value, value }];
}

function describeDose({ genericName = '' }: DrugName, choice: Choice): string | undefined {
  const { product, amounts, doseVolume } = choice;
  // A pack is its contents.
  if (product.strength === undefined || product.strength.startsWith('{')) return product.strength;
  let text = product.strength
    .replace(penDoses, '')
    .replaceAll(/\[[^[\]]*\]|\ba?nda\d+|\b\d+ (?:puff|actuat)\b/gi, '');
  const [amount, other] = amounts;
  if (isPen(text) || text.includes(`/${doseVolume} ml`)) text = text.replace(volume, '');
  if (amount !== undefined && other === undefined) {
    const at = text.toLowerCase().indexOf(`${genericName.toLowerCase()} `);
    if (genericName !== '' && at >= 0) text = text.slice(0, at) + text.slice(at + genericName.length);
    text = text.replace(/(?<![\d.])[\d.]+(?:-[\d.]+){3} mg/, `${amount.value} mg`);
    if (doseVolume !== undefined && amount.unit === 'mg' && amount.rate !== undefined && /mg\/ml/i.test(text))
      text = text
        .replace(volume, '')
        .replace(/(?<![\d.,])[\d.,]+ mg\/ml/i, `${round(amount.rate * doseVolume)} mg/${doseVolume} ml`);
  }
  const doses = [...new Set(choice.penDoses.map(({ value }) => value))].sort((a, b) => a - b);
  return `${text} ${doses.length === 0 ? '' : `(${doses.join(', ')} mg/dose)`}`.replaceAll(/ +/g, ' ').trim();
}
