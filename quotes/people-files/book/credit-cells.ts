/** What a client's rows say about the tax credit: who can get it, where the plan was bought, and an ICHRA. */
import { needsCoverage } from '../../rules/subsidy/applicants.ts';
import type { CensusRow } from '../census/census-row.ts';
import { readExchange, readIchraMark } from '../census/credit-values.ts';
import { type Eligibility, readEligibility } from '../census/immigration.ts';
import { toHeaderWords, toTopic } from '../census/vocabulary/phrases.ts';
import type { Ichra } from './client.ts';
import { listCells } from './policy-cells.ts';
import { readMonthly } from './stated.ts';
import type { Listed } from './tax-households.ts';

/** Whether a person can get a credit in the year to renew for. `loses`: no, but they can in the year before. */
type CreditStanding = 'eligible' | 'loses' | 'ineligible' | 'unclear';

const firstStricterYear = 2027;

/**
 * Returns undefined if the row does not say.
 *
 * @param prefix of the person's columns, such as `spouse.`
 */
export function readStanding(row: CensusRow, prefix: string): CreditStanding | undefined {
  const stated = listCells(row, `${prefix}creditEligibility`).map(({ text }) => readEligibility(text));
  const has = (eligibility: Eligibility) => stated.includes(eligibility);
  const planYear = Number(row.table.day.slice(0, 4));
  if (has('Not eligible')) return 'ineligible';
  if (has('Eligible through 2026') && planYear >= firstStricterYear)
    return planYear === firstStricterYear ? 'loses' : 'ineligible';
  if (has('Eligible') || has('Eligible through 2026')) return 'eligible';
  return stated.length > 0 ? 'unclear' : undefined;
}

const getsNoCredit = (standing: CreditStanding | undefined): boolean =>
  standing === 'loses' || standing === 'ineligible';

/** Returns a policy's people, marked if they can't get a credit, and what else its client needs. */
export function readCredit(
  rows: readonly CensusRow[],
  people: readonly (Listed & { readonly standing: CreditStanding | undefined })[],
) {
  const standings = people.filter(({ person }) => needsCoverage(person)).map(({ standing }) => standing);
  const { ichra, unclear } = readIchra(rows);
  const sides = rows.flatMap((row) => listCells(row, 'exchange'));
  const isOffExchange = sides.some(saysOffExchange);
  const unclearSide = isOffExchange ? undefined : sides.find((cell) => saysOffExchange(cell) === undefined);
  const doubts = [
    ...listDoubts(standings),
    ...(unclearSide
      ? [`${unclearSide.quoted}. Check that the plan is on the exchange, as these figures assume.`]
      : []),
    ...(unclear ? [`${unclear}. Check that they have no ICHRA, as these figures assume.`] : []),
  ];
  const mark = ({ person, member, standing }: (typeof people)[number]): Listed => {
    const isRuledOut = needsCoverage(person) && (ichra !== undefined || getsNoCredit(standing));
    return { member, person: isRuledOut ? { ...person, isCreditEligible: false } : person };
  };
  return {
    people: people.map(mark),
    doubts: ichra ? [] : doubts,
    ...(isOffExchange && { isOffExchange }),
    // Declining an ICHRA brings no credit to someone who can't get one anyway.
    ...(ichra && !standings.some(getsNoCredit) && { ichra }),
    ...(!ichra && standings.includes('loses') && { losesCredit: true }),
  };
}

function listDoubts(standings: readonly (CreditStanding | undefined)[]): string[] {
  if (standings.includes('unclear'))
    return ['Check that everyone can get a tax credit. The file is unclear, and these figures assume so.'];
  return standings.some(getsNoCredit) && standings.includes(undefined)
    ? ['The file rules out the tax credit for one person on the plan. Check that the others can get it.']
    : [];
}

const [on, off] = [toTopic('on'), toTopic('off, offexchange, non, not, outside, direct')];

/** Returns undefined for an unknown value, and for a yes or no under a header such as `On/Off Exchange`. */
function saysOffExchange({ header, text }: { header: string; text: string }): boolean | undefined {
  const [value, question] = [readExchange(text), toHeaderWords(header)];
  if (typeof value !== 'boolean') return value && value === 'off';
  return on.isIn(question) && off.isIn(question) ? undefined : value === off.isIn(question);
}

/** Returns the ICHRA if a cell says yes or has an allowance, and otherwise a cell that leaves it open. */
function readIchra(rows: readonly CensusRow[]): { ichra?: Ichra; unclear?: string | undefined } {
  const read = (meaning: string) =>
    rows.flatMap((row) =>
      listCells(row, meaning).map((cell) => {
        const mark = readIchraMark(cell.text);
        const amount = mark === undefined ? readMonthly(row, cell.text, cell.header) : undefined;
        return { ...cell, amount, hasIchra: amount === undefined ? mark : amount > 0 };
      }),
    );
  const marks = read('ichra');
  const isStated = marks.some(({ hasIchra }) => hasIchra !== undefined);
  // Unless the row says whether there is an ICHRA, a plain `Allowance` may be for something else.
  const cells = [...marks, ...read('allowance').filter(({ header }) => isStated || /hra/i.test(header))];
  const deciding = isStated ? marks : cells;
  if (!deciding.some(({ hasIchra }) => hasIchra))
    return { unclear: deciding.find(({ hasIchra }) => hasIchra === undefined)?.quoted };
  const amounts = cells.flatMap(({ amount }) => amount || []);
  // Several rows may each have their own part, or repeat the total.
  return { ichra: amounts.length === 1 ? { allowance: amounts[0] } : {} };
}
