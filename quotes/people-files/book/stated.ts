/** Compares the amounts that a file states with the calculated ones. A large difference shows that the file was misread. */

import { american } from '../../../files/sheets/notation.ts';
import { toDollars, toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { fromCents, toCents } from '../../../src/plan/money.ts';
import type { Renewal } from '../../../src/plan/types.ts';
import type { CensusRow } from '../census/census-row.ts';
import { readPay } from '../census/values.ts';
import { toTopic } from '../census/vocabulary/phrases.ts';
import { yearly } from '../census/vocabulary/topics.ts';
import { listCells } from './policy-cells.ts';

const labels = {
  premium: 'premium',
  credit: 'tax credit',
  netPremium: 'premium after the tax credit',
} as const;
type Kind = keyof typeof labels;

export interface Stated {
  /** The header. */
  readonly column: string;
  /** What it may be. A plain `Premium` is before the credit in some files, and after it in others. */
  readonly kinds: readonly [Kind, ...Kind[]];
  /** Monthly. Several rows may each have their own part or repeat the total, so there may be two. None if unreadable. */
  readonly amounts: readonly number[];
}

const gross = toTopic('gross*, total*, full*, before');

/** An amount is monthly unless its cell or its header says otherwise. */
export function readMonthly({ source }: CensusRow, text: string, header: string): number | undefined {
  const pay = readPay(text, source.notation ?? american);
  const timesPerYear = pay?.timesPerYear ?? (yearly.isIn(header) ? 1 : 12);
  return pay && fromCents(toCents((pay.amount * timesPerYear) / 12));
}

export function readStated(rows: readonly [CensusRow, ...CensusRow[]]): Stated[] {
  const { named } = rows[0].table;
  return (['premium', 'credit', 'netPremium'] as const).flatMap((kind) => {
    const filled = rows.filter((row) => listCells(row, kind).length > 0);
    const { header, wording = '' } = named.get(kind) ?? {};
    if (header === undefined || filled.length === 0) return [];
    const read = filled.map((row) => readMonthly(row, row.cells.text(kind), wording));
    const all = read.every((amount) => amount !== undefined) ? read : [];
    const sum = fromCents(all.reduce((total, amount) => total + toCents(amount), 0));
    const amounts = all.length === 0 ? [] : [...new Set([...(new Set(all).size === 1 ? all : []), sum])];
    const mayBeNet = kind === 'premium' && !named.has('netPremium') && !gross.isIn(wording);
    return { column: header, kinds: mayBeNet ? [kind, 'netPremium'] : [kind], amounts };
  });
}

/** Returns the premium after the credit, if the file leaves no doubt about it. */
export function findStatedNetPremium(stated: readonly Stated[] = []): number | undefined {
  const { amounts = [] } = stated.find(({ kinds }) => kinds[0] === 'netPremium') ?? {};
  return amounts.length === 1 ? amounts[0] : undefined;
}

/** A birthday or a small change in income explains less than this: a tenth of the premium, and at least $25. */
const toTolerance = (premium: number): number => Math.max(25, premium / 10);

/** Returns at most one remark, because a wrong premium or credit makes the later amounts differ, too. */
export function compareStated(stated: readonly Stated[] = [], previous: Renewal['previous']): string[] {
  const { premium, planYear } = previous;
  if (premium === undefined) return [];
  const remarks = stated.flatMap(({ column, kinds, amounts }) => {
    const [amount] = amounts;
    if (amount === undefined)
      return `${column} is not an amount, so it was not compared with the calculated one.`;
    const calculated = kinds.flatMap((kind) => previous[kind] ?? []);
    const isNear = (own: number) => amounts.some((each) => Math.abs(each - own) <= toTolerance(premium));
    if (calculated.length < kinds.length || calculated.some(isNear)) return [];
    const [own, net] = calculated.map(toMoney);
    const [kind] = kinds;
    const causes =
      kind === 'premium'
        ? 'who is covered, their ages, tobacco use, and the plan'
        : 'the income and the household size';
    return `${column} is ${toMoney(amount)}${yearly.isIn(column) ? ' a month' : ''} in the file, but the calculated ${planYear} ${labels[kind]} is ${own}${net === undefined || net === own ? '' : `, or ${net} after the tax credit`}. Check ${causes}.`;
  });
  return remarks.slice(0, 1);
}

/**
 * Returns the current plan with the file's amounts in place of the calculated ones, because clients know what they pay.
 * If the two are far apart, the premium after the credit is unknown, so that nothing is compared with it.
 */
export function preferStated(
  stated: readonly Stated[] = [],
  previous: Renewal['previous'],
): Renewal['previous'] {
  const own: Partial<Record<Kind, number>> = {};
  for (const { kinds, amounts } of stated) {
    const readings = kinds.flatMap((kind) =>
      amounts.map((amount) => ({ kind, amount, distance: Math.abs(amount - (previous[kind] ?? 0)) })),
    );
    const [nearest] = readings.sort((a, b) => a.distance - b.distance);
    if (nearest !== undefined) own[nearest.kind] = nearest.amount;
  }
  if (Object.keys(own).length === 0) return previous;
  const { netPremium, subsidy, ...rest } = previous;
  const amounts = { ...rest, ...own };
  if (netPremium === undefined || compareStated(stated, previous).length > 0)
    return { ...amounts, netPremium: undefined };
  const difference = fromCents(toCents(amounts.premium ?? 0) - toCents(amounts.credit ?? 0));
  return { ...previous, netPremium: Math.max(0, difference), ...own };
}

/** Returns a remark if the file's premium for an automatic renewal is far from the calculated one. */
export function compareRenewed(stated: number | undefined, { premium, netPremium }: Renewal): string[] {
  if (stated === undefined || premium === undefined || netPremium === undefined) return [];
  if (Math.abs(stated - netPremium) <= toTolerance(premium)) return [];
  return [
    `The renewal costs ${toDollars(stated)} a month in the file, but ${toDollars(netPremium)} as calculated. Check the income and the tax credit in their application.`,
  ];
}
