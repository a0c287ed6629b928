import type { Benefit, Plan } from '../types.ts';

/** A service with its price, of either kind that plans have. */
export type Service = Omit<Benefit, '_org' | 'objectId' | 'objectType'> & {
  readonly id: string;
  /** The deductible of an item of `linkedPlanServices`, which applies to that service instead of the plan's. */
  readonly ownDeductible?: number;
};

/** The codes of services that people ask for first. */
const important = [
  'primary-care',
  'specialist',
  'urgent-care',
  'emergency-room',
  'generic-drugs',
  'preferred-brand-drugs',
  'mental-health-outpatient',
  'hospital-stay',
  'laboratory',
  'x-ray',
  'x-rays',
  'preventive-care',
];

/** The place of a service in a list: `important.length` for those that few people need. */
const rank = (code = ''): number => (important.indexOf(code) + 1 || important.length + 1) - 1;
export const isImportant = ({ code }: Pick<Service, 'code'>): boolean => rank(code) < important.length;
export const byImportance = (a: Pick<Service, 'code' | 'name'>, b: Pick<Service, 'code' | 'name'>): number =>
  rank(a.code) - rank(b.code) || a.name.localeCompare(b.name);

/** Returns the services of a plan, the important ones first. */
export function listServices({ benefits = [], linkedPlanServices }: Plan): Service[] {
  const linked = linkedPlanServices.map(({ objectId: id, linkedService, planserviceCostShares }): Service => {
    const { copay, deductible } = planserviceCostShares;
    const service = { id, name: linkedService.name, covered: true, ...(copay !== undefined && { copay }) };
    return deductible > 0
      ? { ...service, deductibleApplies: 'first', ownDeductible: deductible }
      : { ...service, deductibleApplies: 'no' };
  });
  return [...benefits.map((each) => ({ ...each, id: each.objectId })), ...linked].toSorted(byImportance);
}

/** Returns the price outside the network. */
export const findOutside = ({ otherTiers = [] }: Service) =>
  otherTiers.find(({ tier }) => tier === 'out-of-network');

/** Returns the services whose names have all of these words, or words that begin with them, like a search. */
export function findServices(plan: Plan, words: string): Service[] {
  // The beginning of a word is also that of its plural.
  const wanted = toWords(words.replaceAll(/[-‐]/g, '')).map((word) => word.replace(/(?<=..)s$/, ''));
  if (wanted.length === 0) return [];
  return listServices(plan).filter(({ name }) => {
    const own = toWords(name);
    // Each word with those after it, so that `xray` finds `X-ray`.
    const joined = own.map((_, index) => own.slice(index).join(''));
    return wanted.every((word) => joined.some((text) => text.startsWith(word)));
  });
}

/** Returns the words without accents and apostrophes. */
export function toWords(text: string): string[] {
  const plain = text.normalize('NFD').replaceAll(/[\u0300-\u036F'’]/g, '');
  return plain.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}
