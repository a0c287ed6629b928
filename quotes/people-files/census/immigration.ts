/**
 * An immigration status is replaced as a client list is read, so that no later step can show or keep it. Only what it
 * means for the tax credit remains.
 */
import { readYesNo, saysNothing } from '../../../files/sheets/cells.ts';
import { toHeaderWords, toTopic } from './vocabulary/phrases.ts';

export const eligibilities = ['Eligible', 'Eligible through 2026', 'Not eligible', 'Unclear'] as const;
export type Eligibility = (typeof eligibilities)[number];

/**
 * From 2027, a credit is only for citizens, nationals, permanent residents, Cuban and Haitian entrants, and COFA
 * migrants (26 USC 36B(e)(2), as amended by Public Law 119-21, section 71301). Until then, it is for everyone who is
 * lawfully present, which excludes DACA recipients (45 CFR 155.20).
 */
const statuses = [
  [
    'Eligible',
    toTopic(`citizen, ciudadan*, usc, naturalized, us/american national, u s national, us born, born in [the] us/usa,
      green card, greencard, gc, lpr, permanent/conditional resident, residente permanente, i 551,
      cuban/haitian entrant, cofa, compact of free association`),
  ],
  [
    'Eligible through 2026',
    toTopic(`tps, temporary protected, asyl*, asilo, asilad*, refugee*, refugiad*, parole*, visa, nonimmigrant,
      h 1b/2a/2b/4, h1b, h2a, h2b, h4, f/j/l 1, f1, j1, l1, ded, deferred enforced departure, vawa, sij, sijs,
      special immigrant juvenile, withholding of removal, trafficking`),
  ],
  [
    'Not eligible',
    toTopic('daca, dreamer, undocumented, indocumentad*, not lawfully present, no lawful/legal status'),
  ],
] as const;

const country = /^(?:u\.? ?s\.?(?: ?a\.?)?|united states(?: of america)?|american)$/i;
/** `Green card pending` is no green card. */
const doubts = toTopic('no, not, non, pending, applied, applying, applicant, application, expired, denied');
const credits = toTopic('aptc, ptc, subsidy, credit');

/**
 * What may stand next to a status that rules out the credit. Any other word may undo it: a former refugee may have a
 * green card, and a Cuban parolee is usually an entrant.
 */
const qualifiers =
  toTopic(`status, holder, recipient, seeker, applicant, application, pending, granted, approved,
  humanitarian, political, politico, student, work, worker, tourist, [non] immigrant, victim, of, with, ead, permit,
  yes, spouse, child, dependent, e/f/h/j/k/l/m/o/r/t/u/tn, {n}`);

function readStatus(text: string): Eligibility {
  const [found, other] = statuses.filter(([, topic]) => topic.isIn(text));
  if (found === undefined) return country.test(text) ? 'Eligible' : 'Unclear';
  const [eligibility, topic] = found;
  const isDoubtful =
    eligibility === 'Eligible'
      ? doubts.isIn(text)
      : text.includes('?') || qualifiers.removeFrom(topic.removeFrom(text)) !== '';
  return other === undefined && !isDoubtful ? eligibility : 'Unclear';
}

export const readEligibility = (text: string): Eligibility | undefined =>
  eligibilities.find((each) => each.toLowerCase() === text.toLowerCase());

/** What may stand next to `citizen`. Any other word may be another country. */
const citizens = toTopic('citizen, ciudadan*');
const domestic =
  toTopic(`us, usa, usc, u s [a], united states, america*, estadounidense, naturaliz*, derived, national,
  native, born, birth, yes, verified, by, of, or, the, in`);
const mayBeForeign = (text: string): boolean =>
  citizens.isIn(text) && domestic.removeFrom(citizens.removeFrom(text)) !== '';

/** Returns what is kept of a cell. A yes or no answers the header, such as `US citizen` or `APTC eligible`. */
export function toEligibility(text: string, header: string): Eligibility | '' {
  if (text === '' || saysNothing(text)) return '';
  const [answer, question] = [readYesNo(text), toHeaderWords(header).replace('citizenship', 'citizen')];
  if (mayBeForeign(text)) return 'Unclear';
  if (answer === undefined)
    return /^ineligible$/i.test(text) ? 'Not eligible' : (readEligibility(text) ?? readStatus(text));
  if (credits.isIn(question)) return answer ? 'Eligible' : 'Not eligible';
  const asked = readStatus(question);
  if (answer) return asked;
  return asked === 'Eligible' || asked === 'Unclear' ? 'Unclear' : '';
}

/** Only words that can be nothing else. `Visa` may be a card, and `Citizen` is a last name. */
const mention =
  /\b(?:tps|daca|lpr|vawa|h-?[12][ab]|asyl(?:um|ees?)|asilad[oa]s?|refugees?|refugiad[oa]s?|parolees?|(?:un|in)document(?:ed|ad[oa]s?)|green ?card|work permit|permiso de trabajo|lawfully present|cofa|(?:cuban|haitian) entrant|residente permanente|temporary protected status|humanitarian parole|permanent residen(?:t|cy|ce)|(?:non-?|not an? |u\.?s\.? |naturalized )citizen|(?:student|work|tourist|[a-z]-?\d?) visa)\b/gi;

export const statusMask = '[private]';

/** Masks the statuses in any other cell, such as a note. */
export const maskStatuses = (text: string): string => text.replace(mention, statusMask);
