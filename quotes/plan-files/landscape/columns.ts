/**
 * Translates each column of the landscape file into the quote that should reproduce it. The landscape file is the
 * government's list of plans and prices by county.
 */

import { squash } from '../../../files/sheets/header.ts';
import type { Variant } from '../../../src/plan/id.ts';
import { type Household, toHousehold } from '../../../src/plan/rating/household.ts';

interface Column {
  readonly title: string;
  /** Its position in the file. */
  readonly at: number;
}

export interface PremiumColumn extends Column {
  readonly kind: 'premium';
  readonly household: Household;
}

export interface LimitColumn extends Column {
  readonly kind: 'limit';
  readonly variant: Variant;
  readonly name: 'deductible' | 'drugDeductible' | 'outOfPocketLimit' | 'drugOutOfPocketLimit';
  readonly whom: 'individual' | 'family' | 'familyperperson';
}

/** The share of the premium that pays for essential health benefits (EHB). */
interface ShareColumn extends Column {
  readonly kind: 'share';
}

export type ValueColumn = PremiumColumn | LimitColumn | ShareColumn;

/** The children of the file's families are under 15. */
const childAge = 10;

const variants: Readonly<Record<string, Variant>> = { 73: '04', 87: '05', 94: '06' };

/** Returns the columns with premiums, EHB shares, deductibles and maximums. If a name repeats, the last column wins. */
export function findValueColumns(titles: readonly string[]): ValueColumn[] {
  const names = titles.map(squash);
  return titles.flatMap((title, at): ValueColumn | [] => {
    const name = squash(title);
    if (names.lastIndexOf(name) !== at) return [];
    if (/^ehbpercent(?:of)?totalpremium$/.test(name)) return { kind: 'share', title, at };
    const ages = findAges(name);
    if (ages !== undefined)
      return { kind: 'premium', title, at, household: toHousehold(ages.map((age) => ({ age }))) };
    const limit = findLimit(name);
    return limit === undefined ? [] : { kind: 'limit', title, at, ...limit };
  });
}

function findAges(name: string): number[] | undefined {
  if (/^premiumchild(?:age014)?$/.test(name)) return [childAge];
  const { who, children, age } =
    /^(?:premium)?(?<who>child|adultindividual|individual|couple)(?:(?<children>[1-3])(?:ormore)?child(?:ren)?)?(?:age)?(?<age>[1-6]\d)$/.exec(
      name,
    )?.groups ?? {};
  if (age === undefined) return undefined;
  const adults = Array.from({ length: who === 'couple' ? 2 : 1 }, () => Number(age));
  return [...adults, ...Array.from({ length: Number(children ?? 0) }, () => childAge)];
}

function findLimit(name: string): Pick<LimitColumn, 'variant' | 'name' | 'whom'> | undefined {
  const [, insurance, limit, whom, percent = ''] =
    /^(medical|drug)(deductible|maximumoutofpocket)(individual|family|familyperperson)(?:standard|(73|87|94)percent)?$/.exec(
      name,
    ) ?? [];
  if (whom !== 'individual' && whom !== 'family' && whom !== 'familyperperson') return undefined;
  const [medical, drugs] =
    limit === 'deductible'
      ? (['deductible', 'drugDeductible'] as const)
      : (['outOfPocketLimit', 'drugOutOfPocketLimit'] as const);
  return { variant: variants[percent] ?? '01', name: insurance === 'drug' ? drugs : medical, whom };
}
