/** What a client's rows say about the tax credit: who can get it, where the plan was bought, and an ICHRA. */
import { needsCoverage } from '../../plan/subsidy/applicants.ts';
import { readYesNo } from '../../sheets/cells.ts';
import type { CensusRow } from '../census/census-row.ts';
import { type Eligibility, readEligibility } from '../census/immigration.ts';
import { toHeaderWords, toTopic } from '../census/vocabulary/phrases.ts';
import type { Client } from './client.ts';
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
  const ichra = readIchra(rows);
  const mark = ({ person, member, standing }: (typeof people)[number]): Listed => {
    const isRuledOut = needsCoverage(person) && (ichra !== undefined || getsNoCredit(standing));
    return { member, person: isRuledOut ? { ...person, isCreditEligible: false } : person };
  };
  return {
    people: people.map(mark),
    doubts: ichra ? [] : listDoubts(standings),
    ...(isOffExchange(rows) && { isOffExchange: true }),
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

/** Any other text, such as the name of an exchange, means that the plan is on it. */
function saysOffExchange({ header, text }: { header: string; text: string }): boolean {
  const [answer, question] = [readYesNo(text), toHeaderWords(header)];
  return answer === undefined ? off.isIn(text) : answer === (off.isIn(question) && !on.isIn(question));
}

const isOffExchange = (rows: readonly CensusRow[]): boolean =>
  rows.some((row) => listCells(row, 'exchange').some(saysOffExchange));

const noIchra = toTopic('no, non, not, none, declin*, waiv*, opt/opted out, inactive, ended, terminated');

function readIchra(rows: readonly CensusRow[]): Client['ichra'] {
  const marks = rows.flatMap((row) => listCells(row, 'ichra'));
  const amounts = rows.flatMap((row) =>
    [...listCells(row, 'allowance'), ...listCells(row, 'ichra')]
      // In a file without a column for an ICHRA, a plain `Allowance` may be for something else.
      .filter(
        ({ header, text }) => (marks.length > 0 || /hra/i.test(header)) && readYesNo(text) === undefined,
      )
      .flatMap(({ header, text }) => readMonthly(row, text, header) || []),
  );
  const isMarked = ({ text }: { text: string }) =>
    readYesNo(text) ?? (/\p{L}/u.test(text) ? !noIchra.isIn(text) : /[1-9]/.test(text));
  if (marks.length > 0 ? !marks.some(isMarked) : amounts.length === 0) return undefined;
  // Several rows may each have their own part, or repeat the total.
  return amounts.length === 1 ? { allowance: amounts[0] } : {};
}
