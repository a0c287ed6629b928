/** Says what the words of a header could mean, without a look at the column's values. */
import {
  amounts,
  amountWords,
  dentalServices,
  type Entry,
  fields,
  fillers,
  priceWords,
  services,
  visionServices,
} from './vocabulary.ts';
import { hasAny, toWords, type Words } from './words.ts';

export interface Match {
  /** The plan value that the header matches, such as `deductible`. */
  readonly name: string;
  /** Among columns that match the same `name`, the lowest rank is the most confident match. */
  readonly rank: number;
}

export interface Rule {
  readonly name: string;
  readonly phrases: readonly Words[];
  readonly allowed: ReadonlySet<string>;
}

function toRules(entries: readonly Entry[], common = ''): Rule[] {
  return entries.map(([name, written, optional = '']) => {
    const phrases = written.split(', ').map(toWords);
    return {
      name,
      phrases,
      allowed: new Set([...phrases.flat(), ...`${fillers} ${common} ${optional}`.split(' ')]),
    };
  });
}

const fieldRules = toRules(fields);
const amountRules = toRules(amounts, amountWords);
const serviceRules = toRules(services, priceWords);
const dentalRules = toRules(dentalServices, priceWords);
const visionRules = toRules(visionServices, priceWords);

function match(words: Words, rules: readonly Rule[]): Match[] {
  return rules.flatMap(({ name, phrases, allowed }) => {
    if (!words.every((word) => allowed.has(word))) return [];
    const at = phrases.findIndex((phrase) => phrase.every((word) => words.includes(word)));
    // Among headers with the same phrase, the shortest is the most general one.
    return at < 0 ? [] : { name, rank: at + words.length / 100 };
  });
}

export const matchFields = (words: Words): Match[] => match(words, fieldRules);

/** Returns the services that a sheet's headers can name, because "Preventive" means something else to a dentist. */
export function chooseServices(headers: readonly Words[]): readonly Rule[] {
  const has = (rules: readonly Rule[], pattern: RegExp) =>
    headers.some((words) => match(words, rules).some(({ name }) => pattern.test(name)));
  const isMedical =
    has(serviceRules, /^(?:specialist|emergency-room|hospital-stay|urgent-care|generic-drugs)$/) ||
    headers.some((words) => words.includes('primary') && match(words, serviceRules).length > 0);
  const isDental = has(dentalRules, /^basic/) && has(dentalRules, /^(?:major|routine)/);
  const isVision = headers.some((words) => hasAny(words, 'frame frames lens lenses materials'));
  return [
    ...(isDental && !isMedical
      ? serviceRules.filter(({ name }) => /dental|eye|glasses/.test(name))
      : serviceRules),
    ...(isDental ? dentalRules : []),
    ...(isVision ? visionRules : []),
  ];
}

/** Finds a deductible, an out-of-pocket maximum, or the price of a service. */
export function matchCost(words: Words, ofServices: readonly Rule[] = serviceRules): Match | undefined {
  const network = words.includes('out') && !words.includes('in') ? 'out-of-network ' : '';
  const [amount] = match(words, amountRules);
  if (amount !== undefined) {
    const name = nameAmount(amount.name, words);
    return name === undefined ? undefined : { name: network + name, rank: amount.rank };
  }
  const [service] = match(words, ofServices);
  return service && { name: `${network}benefit ${service.name}`, rank: service.rank };
}

function nameAmount(kind: string, words: Words): string | undefined {
  const isForDrugs = hasAny(words, 'drug d') && !hasAny(words, 'medical combined');
  if (isForDrugs && kind !== 'deductible') return undefined;
  const name = isForDrugs ? 'drugDeductible' : kind;
  if (!words.includes('family') || words.includes('individual')) return name;
  const ofFamily = `family${name.charAt(0).toUpperCase()}${name.slice(1)}`;
  if (!hasAny(words, 'person member')) return ofFamily;
  return words.includes('out') ? undefined : `${ofFamily}PerPerson`;
}

/** Whether a text could be the header of one of a plan's values. */
export function isKnownHeader(text: string): boolean {
  const words = toWords(text);
  return matchCost(words) !== undefined || matchFields(words).length > 0;
}
