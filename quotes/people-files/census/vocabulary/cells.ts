/** What cells say, in the notation of `phrases.ts`. Letters whose meaning depends on the rest of the column are in `codes.ts`. */
import { nullMarks } from '../../../../files/sheets/nulls.ts';

/** The numbers are those of X12 834 enrollment files. */
export const relationships = [
  [
    'self',
    'e, ee, emp, employee, self, sub, subscriber, primary, insured, owner, client, applicant, policyholder, 18',
  ],
  ['spouse', 'w, h, sp, sps, spouse, wife, husband, dp, [domestic/life] partner, 1, 01, 53'],
  [
    'dependent',
    `c, d, ch [{n}], chd, dep, dependent, [step] son/daughter, 19,
    [step/foster/adopted/disabled/dependent/natural/biological] child/children,
    child {n}/step/foster/adopted/disabled/natural/biological`,
  ],
] as const;

export const tobaccoUse = [
  [false, 'nt, ns, never, no/non/not tobacco/smoker/user [user]'],
  [true, 't, tobacco [user], smoker, user'],
] as const;

const employeeAnd = 'ee/emp/employee/self/subscriber/e [and/plus]';

/** Who enrolls. `any`: whoever is listed. */
export const coverages = [
  [
    'waived',
    `w, wc, wp, wo, waiv*, dec, declin*, opt/opted out, n, no, false, none, no coverage, not enroll*, not covered,
    ne, ineligible, not eligible`,
  ],
  ['employee', 'ee/emp/employee/self/subscriber [only], e only, eo, ind, single, individual'],
  ['spouse', `${employeeAnd} s/sp/spouse, ${employeeAnd} [domestic] partner`],
  ['children', `${employeeAnd} [{n}] c/ch/cn/child/children`],
  [
    'family',
    `${employeeAnd} sc/spch/f/fam/family, ${employeeAnd} spouse [and] child/children, fa, fam, family`,
  ],
  ['one', `${employeeAnd} 1/one`],
  ['dependents', `${employeeAnd} dependent/dependents, ${employeeAnd} 2/3/4/5/6/7/8/9 [ormore]`],
  ['any', 'y, yes, true, enroll/enrolled/enrolling, elect/elected, covered, active, cobra'],
] as const;

export const waivers = 'w, waiv*, declin*';

/** A column `Status` may also be about hours, pay or marriage, which says nothing about having left. */
export const jobKinds = `ft, pt, full, part, full/part time*, regular*, permanent, salar*, hourly*, [non] exempt*,
  ee, employee*, single, married, divorced, widowed`;

/** The client has enrolled, but a premium is due. */
export const unpaidStatuses = `pending effectuation, pending/awaiting/unpaid [first/initial] binder/payment/premium,
  pending/awaiting binder payment, [first/initial] binder/payment/premium due/pending/unpaid, binder not paid,
  [in] grace period, delinquent, past due`;

export const statuses = [
  ['waived', 'waiv*, declin*'],
  [
    'left',
    `term*, inactive*, resign*, retire*, separated, deceased*, dismissed*, laid off*, former*, cancel*, lapsed*,
    contract*, 1099*, ineligible*, not eligible*`,
  ],
  [
    'active',
    `a, active*, employed*, loa, [on] leave*, cobra*, eligible*, enroll*, effectuated*, current*, new*, ${jobKinds},
    ${unpaidStatuses}`,
  ],
] as const;

/** Where a plan was bought. Direct enrollment is a way into the Marketplace, so `Direct` alone says neither. */
export const exchangeSides = [
  [
    'on',
    `on [ex], [on] [the] exchange/marketplace/hix, ffm, ffe, sbm [fp], sbe [fp], healthcare gov, hc gov, healthsherpa,
    federal/state [based] [exchange/marketplace], federally facilitated exchange/marketplace,
    ede, enhanced/classic direct enrollment`,
  ],
  [
    'off',
    `off [ex/market], off/non/outside [the] exchange/marketplace/hix [plan/policy/only/direct],
    not on [the] exchange/marketplace, direct to/with/from [the] carrier/insurer, carrier direct`,
  ],
] as const;

/** Whether a client has an ICHRA. */
export const ichraMarks = [
  [true, '[has] ichra, active, enrolled, accepted, offered, member, participant, participating'],
  [
    false,
    `none, no/non/not ichra, ineligible, not eligible/offered/enrolled/participating, declin*, waiv*, opt/opted out,
    inactive, ended, terminated`,
  ],
] as const;

/** A `certain` word has no other meaning. A `possible` one only counts beside it. */
export const maritalStatuses = [
  ['certain', 'm, married, unmarried, divorced, widow/widowed/widower'],
  ['possible', 's, w, d, p, u, dp, sep, single, separated, [domestic] partner, unknown'],
] as const;

export const sexes = [
  ['certain', 'm, male'],
  ['possible', 'f, female, x, u'],
] as const;

/** The rate-of-pay safe harbor counts 130 hours a month, whatever the employee works (26 CFR 54.4980H-5(e)(2)(iii)). */
export const hoursPerYear = 130 * 12;

/** How many of each are in a year. */
export const payUnits = [
  [hoursPerYear, '[per/a/an] h/hr/hour/hourly/hrly, hourly rate, paid by the hour, hourly non exempt'],
  [52, '[per/a] wk/week/weekly'],
  [26, 'biweekly, every 2/two weeks, every other week'],
  [24, 'semimonthly, twice a month'],
  [12, '[per/a] mo/month/monthly'],
  [4, '[per/a] qtr/quarter/quarterly'],
  [1, '[per/a] yr/year/yearly/annual/annually/annum'],
] as const;

/** Kinds of pay that have no unit. */
export const payKinds = [
  ['salary', 's, sal, salar*, exempt, commission*'],
  ['unstated', 'non exempt, regular, w2'],
] as const;

/** Whether someone is exempt from overtime pay. */
export const exemptions = [
  [true, 'e, ex, exempt'],
  [false, 'ne, non exempt'],
] as const;

/** What databases export for a missing value or date. */
export const missingValues = [
  ...nullMarks,
  ...['0000-00-00', '0000-00-00 00:00:00', '00/00/0000', '00/00/00', '0/0/0000', '0/0/00'],
  ...['1/1/1900', '01/01/1900', '1/0/1900', '01/00/1900', '1900-01-01', '1899-12-30', '1899-12-31'],
];
