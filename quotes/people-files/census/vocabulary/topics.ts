/** Words that tell what an unknown header or a remark is about, in the notation of `phrases.ts`. */
import { toTopic } from './phrases.ts';

/** A column about one of these changes no result. */
export const unrelated = toTopic(
  [
    // Someone who is not in the quote.
    'emergency, benefici*, next of kin, manager, supervisor, reports to, agent, agency, broker, npn, aor, referr*',
    // The person, and how to reach them.
    `gender, sex, pronoun*, marital, marriage, married, race, ethnic*, hispanic, eeo*, veteran*, military, citizen*,
    student, education, language, bilingual, email, e mail, phone, mobile, fax, sms, text*, call*, middle,
    suffix, prefix, nickname, shirt, uniform, last 4/four, not/to contact, contact method/time, last contact*`,
    // The employer's records.
    `remote, telecommut*, hybrid, union, officer, key employee, highly compensated, hce, licen*, dl, cdl, certification*, certified,
    visa, passport, i 9, w 4, everify, e verify, background, drug test/screen, training, handbook, badge, parking,
    laptop, car, vehicle, probation*, review, performance, pto, vacation, sick, holiday, rehirable,
    eligible for rehire, rehire eligib*`,
    // Payroll, apart from the regular pay.
    `direct deposit, bank, overtime, ot, double time, deduction*, withhold*, filing, garnish*, workers comp*,
    contribution*, employer/employee/er/ee amount/amt/cost/share`,
    // What people have besides medical coverage.
    'supplemental, add on*, addon*, cross sell, other/additional/voluntary benefit*/product*',
    // An agency's records.
    `autopay, auto pay/renew*, payment*, billing, paid through/thru/to, binder, paperless, portal, login, consent,
    upload*, document*, docs, verif*, follow up, followup, outreach, newsletter, marketing, source, support,
    renewal type, appointment`,
  ].join(','),
);

/** These only describe a person or a job. Only unmistakable values in such a column stop a quote. */
export const descriptive =
  toTopic(`dept, department, division, team, location, office, branch, site, store, region,
  floor, shift, grade, cost cent*, cc, co, business unit, company, employer, title, role, job, position, occupation,
  address, street, city, state, zip, country, county, hours, fte, preferred, carrier, insurer, issuer, metal, premium,
  aptc, subsidy, deductible`);

/** With one of these, a header is not merely descriptive. */
export const decisive = toTopic(
  'status, end*, term*, elig*, cover*, enrol*, waiv*, tier*, relation*, pay, rate, salary, wage*',
);

export const medical = toTopic('[major] medical, med, health');
const otherInsurance = `dental, vision, [basic/voluntary/vol/term] life, [short/long] [term] disab*, accident,
  critical illness, [hospital] indemnity`;
export const otherBenefits =
  toTopic(`${otherInsurance}, den, dent, vis, ad d, std, ltd, 401*, 403*, retirement plan,
  fsa, commuter, pet, ancillary, non medical`);
/** What else a broker sells. Abbreviations are missing, because `Std` in a plan's name is standard. */
export const otherPolicies = toTopic(`${otherInsurance}, short term, shortterm, medicare, medigap`);
/** With one of these, a policy is medical whatever else it includes, as in `Bronze with Adult Dental`. */
export const medicalPolicies = toTopic(
  'medical, health, aca, bronze, silver, gold, platinum, catastrophic, with',
);
/** In a header, this is another benefit. In a cell, it may be the medical plan. */
export const savings = toTopic('hsa, health savings');
/** With one of these, another benefit rules out medical coverage, as in `Dental only`. */
export const exclusions = toTopic('only, non medical');
/** With one of these, a yes or no is not about the coverage that is quoted. */
export const otherCoverage = toTopic(
  'other, outside, prior, previous, medicare, medicaid, chip, cobra, tricare',
);
/** What stands between benefits, as in `Medical and dental only`. */
export const benefitFillers = toTopic(
  'and, plus, only, coverage, insurance, plan, benefit*, election*, enrollment, hsa, rx',
);

/** In a cell or a remark, someone has left or is not an employee. */
export const departures =
  toTopic(`terminated, termination, termed, term, inactive/inactivo/inactiva, archived,
  offboarded, off boarded, resign, resigned, resignation, layoff, lay/laid off, retired, retiree, separated, deceased,
  dismissed, quit, left, leaving, former, no longer, last day, furlough/furloughed, canceled/cancelled, lapsed,
  ineligible, not eligible, contractor, 1099, seasonal, temp, temporary, intern, cobra`);

/** In a cell or a remark, someone does not enroll. */
export const refusals = toTopic(`waiv*, declin*, refus*, opt/opted/opts/opting out, optout,
  not enroll*/cover*/particip*, no cover*/medical/plan`);

export const spouses = toTopic('spouse*, wife, husband, [domestic/life] partner, sp');
export const children = toTopic(
  'child*, kid/kids, son/sons, daughter/daughters, ch, dep/deps, dependent*, dependant*, c/d {n}',
);
/** In a cell, these are hardly anything but relatives. */
export const relatives = toTopic(
  'spouse, wife, husband, child, son, daughter, dependent, domestic/married/life partner',
);

export const births = toTopic('birth*, dob, d o b, bday, born');
export const ages = toTopic('age/ages');
export const relations = toTopic('rel, relation*, type, role, code');
export const tobacco = toTopic('tobacco, smok*, nicotine, vap*');
export const choices = toTopic(
  'cov, cover*, tier*, enrol*, elect*, applying, participat*, opt in, include/included',
);
export const plans = toTopic('medical, med, health, insurance, ins, plan, benefit*');
export const waivers = toTopic('waiv*, declin*, opt/opted out');
export const eligibility = toTopic('elig*, active, employed');
export const statuses = toTopic('status, stat, standing');

/** Dates that are in the past for people who have left. */
export const endings =
  toTopic(`end, ends, ended, term, termed, terminat*, stop, last/final day, last worked, departure, separat*, cancel*, exp, expir*,
  left, exit, resign*, retire*, inactive, until, through, thru`);
export const returns = toTopic('rehire*, re hire*, return*, reinstat*');

export const pay = toTopic(
  'pay, paid, rate, salar*, wage*, comp, compensation, income, earn*, magi, agi, hourly, hrly',
);
/** For a broker, these are the agency's own. */
export const extraPay = toTopic('bonus*, commission*, tips');
export const allowances = toTopic('allowance, ichra, hra');
export const yearly = toTopic('annual*, yearly, [per] year, yr');
export const units = toTopic('unit, basis, per, paid, period/periods, freq*, cycle, rate code');
export const unitsOfTime =
  toTopic(`per hour/day/week/month/year/check/diem, hourly, daily, weekly, biweekly, monthly,
  semimonthly, quarterly, annual/annually, yearly, piece*, by the hour`);

export const headcounts =
  toTopic(`household, hh, family, size, member*, people, persons, individuals, lives, applicant*,
  enrollee*, insured*, on [the] policy/plan/application/app`);
export const links =
  toTopic(`family, fam, household, hh, subscriber, sponsor, policy, contract, case, application, app, ffm,
  cert, certificate, member, account, acct, of, belongs to, link*, parent`);
export const identifiers = toTopic('id, number, no, num, seq*, ssn');

/** These leave the meaning of a header as it is. Any other word may reverse it, as in `Other coverage`. */
export const fillers =
  toTopic(`is, has, the, of, in, for, on, yn, y n, flag, indicator, date, dt, day, worked, use, user,
  status, type, code, level, option, choice, category, class, description, amount, amt, total, count, number, num, no of, qty,
  employee, ee, emp, worker, member, client, job, position, employment, policy, current, base, gross, regular, estimated, est`);

/** Their cells are never kept. */
export const secrets =
  toTopic(`ssn*, ss, ssno, ssnum, social, soc sec*, socialsecurity*, tin, itin, tax/taxpayer/national id*,
  account/acct/card/license/passport/medicare/alien number/num/no/id, driver/drivers [s] licen*, mbi, routing, iban,
  passw*, pin`);
