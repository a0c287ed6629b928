/** What a column can mean, and the headers that say so, in the notation of `phrases.ts`. */

/** What a file is read for. A `book` is a broker's list of clients. */
export type Purpose = 'small-group' | 'ichra' | 'book';

export interface Meaning {
  /** As the user sees and types it. It is a known header, too. */
  readonly label: string;
  readonly headers: string;
  /** Default: all. */
  readonly for?: readonly Purpose[];
  /** Of several such columns, `each` is read, or only the `first`. By default, the user must choose. */
  readonly reads?: 'each' | 'first';
}

const enrollment: readonly Purpose[] = ['small-group', 'book'];
const homes: readonly Purpose[] = ['ichra', 'book'];
const book: readonly Purpose[] = ['book'];

export const meanings = {
  name: { label: 'name', headers: 'full/legal/payroll name', reads: 'first' },
  firstName: { label: 'first name', headers: '[legal] first/firstname/givenname/fname', reads: 'first' },
  lastName: { label: 'last name', headers: '[legal] last/lastname/surname/familyname/lname', reads: 'first' },
  id: {
    label: 'ID',
    headers: 'eid, id number, number/no/num, file/badge/payroll/personnel id/number/no',
    reads: 'first',
  },
  /** An ID that all members of a family share, or the ID of a dependent's employee. */
  familyId: {
    label: 'family ID',
    headers: 'family/household/subscriber/sponsor id/number/no, household',
    reads: 'first',
  },
  /** Links dependents like an ID. */
  ssn: { label: 'subscriber SSN', headers: 'ssn, social security number' },
  relationship: {
    label: 'relationship',
    headers: `rel/relation/relationship [code/type], dependent type,
      rel/relation/relationship to employee/ee/subscriber/client/applicant`,
  },
  birth: {
    label: 'date of birth',
    headers: 'dob/dobs, dates of birth, birth date/dates/day/days/dt/dts, born',
  },
  age: { label: 'age', headers: 'current age, [household/family] ages' },
  tobacco: {
    label: 'tobacco',
    headers: `[uses/used] tobacco/smoker/nicotine [use/user/status] [yn],
      [uses/used] tobacco/smoker/nicotine [use/user/status] [in] [the] last/past {n} months`,
    for: enrollment,
  },
  coverage: {
    label: 'coverage',
    headers: `[medical/health/current] coverage/covered/tier/election/applying [tier/type/level/status/code/election],
      [medical/health] enroll/enrolled/enrolling/enrollment [tier/type/level/status/code/election]`,
    for: enrollment,
    reads: 'each',
  },
  waived: {
    label: 'waived',
    headers: '[medical] waive/waived/waiver/waiving/decline/declined [coverage/medical] [yn]',
    for: enrollment,
    reads: 'each',
  },
  status: { label: 'status', headers: 'employment/eligibility/position/policy status', reads: 'each' },
  active: {
    label: 'eligible',
    headers: '[is] active [yn], [is] [benefit/benefits] eligible [yn]',
    reads: 'each',
  },
  inactive: { label: 'terminated', headers: '[is] terminated/inactive/ineligible [yn]', reads: 'each' },
  endDate: {
    label: 'end date',
    headers: `[policy] term/termination date, separation date, date of termination,
      policy end/expiration date`,
    reads: 'each',
  },
  /** Only tells whether someone has begun, or came back after their end date. */
  startDate: {
    label: 'hire date',
    headers: `[original/last/latest/mostrecent] hire/rehire [rehire/rhire] date, date of hire/rehire`,
    for: ['small-group', 'ichra'],
    reads: 'each',
  },
  zipCode: {
    label: 'ZIP code',
    headers: 'zip [code] [4/5], [zip] postal [code], postcode, postal zip code',
    for: homes,
  },
  county: {
    label: 'county',
    headers: 'county name/code, county fips [code], fips [county] [code]',
    for: homes,
    reads: 'first',
  },
  state: { label: 'state', headers: 'st, state code/province', for: homes, reads: 'first' },
  income: {
    label: 'household income',
    headers: `[estimate/estimated/expected/projected] [annual/yearly] household/family/hh income,
      [estimate/estimated/expected/projected] [annual/yearly] magi`,
    for: homes,
  },
  yearlyPay: {
    label: 'yearly income',
    headers: `annual/annualized/yearly [base/gross] salary/pay/income/wage/wages/earnings/compensation/rate,
      w2 [box1] [wages/income]`,
    for: homes,
  },
  monthlyPay: {
    label: 'monthly income',
    headers: 'monthly [base/gross/household] salary/pay/income/wage/wages/earnings',
    for: homes,
  },
  hourlyPay: {
    label: 'hourly rate',
    headers: 'hourly/hrly [pay] [rate/wage], pay/rate/wage per hour',
    for: ['ichra'],
  },
  /** Its unit is in the header, in the cell, or in one of the next two columns. */
  pay: {
    label: 'income or pay',
    headers: `[daily/weekly/biweekly/semimonthly/quarterly] [base/gross/regular] salary/pay/income/wage/wages [amount],
      [daily/weekly/biweekly/semimonthly/quarterly] [base/gross/regular] earnings/compensation [amount],
      [daily/weekly/biweekly/semimonthly/quarterly] [base/gross/regular] rate/payrate/rateofpay [amount]`,
    for: homes,
  },
  payType: {
    label: 'pay unit',
    headers: `[regular] pay/rate/payrate/salary/wage/compensation/income type/basis/unit/per/description, per,
      hourly salary/salaried, salary/salaried hourly`,
    for: homes,
  },
  payFrequency: {
    label: 'pay frequency',
    headers: '[pay/salary/income] frequency/period/schedule',
    for: homes,
  },
  /** Exempt from overtime pay. Only tells who is paid by the hour. */
  exempt: {
    label: 'exempt',
    headers: 'flsa [status/code/type/description/class/classification], [flsa/overtime] exempt [status]',
    for: ['ichra'],
    reads: 'first',
  },
  allowance: { label: 'allowance', headers: '[monthly] [ichra/hra] allowance', for: homes },
  plan: {
    label: 'current plan',
    headers: '[current/{n}] [hios] plan [hios] [id], [current/{n}] hios [id], [current/{n}] qhp id',
    for: book,
  },
  previousIncome: { label: 'previous income', headers: 'prior/previous/last [year] income', for: book },
  householdSize: { label: 'household size', headers: '[tax] household/family/hh size', for: book },
  /** Only tells whether the file lists everyone on the policy. */
  coveredCount: {
    label: 'number covered',
    headers: `number/num/no/total [of] [covered/enrolled] member/members/applicants/enrollees/lives,
      member/applicant/enrollee count, covered members/lives, members covered`,
    for: book,
    reads: 'first',
  },
  planName: {
    label: 'plan name',
    headers: '[current/medical/health] plan/product [marketing] name, plan selected, selected plan',
    for: book,
    reads: 'first',
  },
  insurer: {
    label: 'insurer',
    headers: '[current] insurer/carrier/issuer [name], [current] insurance company [name]',
    for: book,
    reads: 'first',
  },
  /** Whether a policy is medical, dental or something else. */
  product: {
    label: 'product',
    headers: 'product type/line, line of business/coverage, lob, benefit [type]',
    for: book,
    reads: 'each',
  },
  /** A year, or the day on which the policy begins. */
  planYear: {
    label: 'plan year',
    headers: `[plan/policy/coverage/benefit/enrollment/contract/program/effective] year/yr, py,
      plan/policy/coverage period/start/eff/effective,
      [plan/policy/coverage] eff/effective/start/begin date/dt, effective`,
    for: book,
    reads: 'each',
  },
  /** Before the tax credit. It is monthly unless the header says otherwise. */
  premium: {
    label: 'premium',
    headers: `[current] [gross/total/full/plan] [monthly/annual/annualized] [gross] prem/premium [amount], full price,
      premium before subsidy/aptc, premium before [tax] credit`,
    for: book,
    reads: 'first',
  },
  netPremium: {
    label: 'net premium',
    headers: `[monthly] net [monthly] premium [amount], premium after subsidy/aptc, premium after [tax] credit,
      responsibility, pays`,
    for: book,
    reads: 'first',
  },
  credit: {
    label: 'tax credit',
    headers:
      '[monthly/applied] aptc/subsidy [amount/applied], [monthly/applied] [premium] tax credit [amount/applied]',
    for: book,
    reads: 'first',
  },
  /** Its cells are replaced as the file is read, so that no immigration status is ever kept. */
  creditEligibility: {
    label: 'credit eligibility',
    headers: `[is] [us] citizen/citizenship [status/type/yn], [citizenship] [or/and] immigration [status/type/category],
      immigration/citizen citizenship/immigration [status], immigrant/legal/residency/visa status, visa type,
      lawful presence [status], lawfully present, green card [holder], tps/daca/refugee/asylee, estatus migratorio,
      [tax] aptc/ptc/subsidy/credit eligible/eligibility [yn], eligible for [tax] aptc/ptc/subsidy/credit`,
    for: book,
    reads: 'each',
  },
  /** `Active` if the client has chosen the plan in the next column. */
  renewalType: { label: 'renewal enrollment type', headers: 'renewal type', for: book, reads: 'first' },
  renewalPlan: { label: 'renewal plan', headers: 'renewal plan name/id', for: book, reads: 'first' },
  /** After the tax credit. */
  renewalPremium: { label: 'renewal premium amount', headers: '', for: book, reads: 'first' },
  exchange: {
    label: 'on exchange',
    headers: `[is] [on] [or] [off] exchange/marketplace [plan/policy/status/type/indicator/flag/yn],
      exchange/marketplace on [or] off`,
    for: book,
    reads: 'each',
  },
  ichra: {
    label: 'ICHRA',
    headers: '[has/is] ichra [member/participant/plan/policy/offer/offered/status/indicator/flag/yn]',
    for: book,
    reads: 'each',
  },
  /** Only tells which clients may be one household. */
  address: {
    label: 'street address',
    headers: 'street [address] [line] [1], address [line] [1]',
    for: book,
    reads: 'first',
  },
  phone: {
    label: 'phone',
    headers: '[cell/mobile] phone/telephone [number/no], cell/mobile/tel [number/no]',
    for: book,
    reads: 'each',
  },
  language: {
    label: 'language',
    headers: '[preferred] [spoken/written] language [preference]',
    for: book,
    reads: 'first',
  },
  notes: { label: 'notes', headers: 'note, comment/comments, remark/remarks', for: book, reads: 'each' },
} as const satisfies Record<string, Meaning>;

export type Column = keyof typeof meanings;

/** Words in front of a header that do not change its meaning. */
export const owners = [
  ...['employee', 'ee', 'emp', 'subscriber', 'associate', 'worker', 'member', 'client', 'customer'],
  ...['applicant', 'insured', 'home', 'residence', 'residential', 'primary', 'mailing', 'address'],
];

/** Alone, these are the header of a name. */
export const people =
  'employee, member, subscriber, associate, worker, client, customer, applicant, policyholder';

/** Each member of a family has their own, so these link nobody. */
export const personalIds = 'member id/number/ssn, ssn, social security number, number/no/num';

/** In brackets, these make a header someone else's: `DOB (spouse)` is `Spouse DOB`, and `ZIP (work)` is not the home's. */
export const otherOwners = `spouse*, child*, dep*, work*, office*, emergency*, benefici*,
  dental*, vision*, life*, disability*, std, ltd`;

/** What a dependent can have in the employee's own row, such as `Spouse DOB`. */
export const relativeColumns: readonly Column[] = [
  'birth',
  'age',
  'tobacco',
  'relationship',
  'coverage',
  'creditEligibility',
  'name',
  'firstName',
  'lastName',
];
