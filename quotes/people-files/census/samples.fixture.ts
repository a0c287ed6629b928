/**
 * Made-up files, each with what it really says. A family is `40 38s 5d`: ages, with a letter for a spouse or a dependent
 * and a minus for someone who is not covered. For an ICHRA, it is the income.
 */
export interface Sample {
  readonly about: string;
  readonly purpose: 'small-group' | 'ichra' | 'book';
  /** Its rows, between bars. */
  readonly file: string;
  readonly right: string;
  /** The first reading's questions, as `header=suggestion`. */
  readonly asks?: readonly string[];
  /** A column that a note must name, because it may change the result. */
  readonly notes?: string;
  /** The column of the first unreadable cell, once there is no question. */
  readonly names?: string;
  readonly layout?: string;
}

type Row = readonly [about: string, file: string, right: string, more?: Partial<Sample>];

const toSamples = (purpose: Sample['purpose'], rows: readonly Row[]): Sample[] =>
  rows.map(([about, file, right, more]) => ({ about, purpose, file, right, ...more }));

const marks = toSamples('small-group', [
  ['a dash among marks', 'Rel,Age,Covered|EE,40,1|SP,38,-|EE,30,1|CH,5,1', '40, 30 5d', { names: 'Covered' }],
  [
    'a dependent without a status',
    'Rel,Age,Status|EE,40,Enrolled|SP,38,|EE,30,Enrolled|CH,5,Enrolled',
    '40, 30 5d',
    { names: 'Status' },
  ],
  ['a dependent without a plan', 'Rel,Age,Plan|EE,40,Gold|SP,38,|CH,5,Gold', '40 5d', { asks: ['Plan=?'] }],
  [
    'a dependent without a mark',
    'Rel,Age,Enrolling|EE,40,X|SP,38,|CH,5,X|EE,30,X',
    '40 5d, 30',
    { names: 'Enrolling' },
  ],
  ['marks for employees alone', 'Rel,Age,Enrolled|EE,40,✓|SP,38,|EE,30,✓', '40, 30', { names: 'Enrolled' }],
  [
    'a blank beside yes and no',
    'Rel,Age,Covered|EE,40,Y|SP,38,|EE,30,Y|CH,5,Y|CH,7,N',
    '40, 30 5d',
    { names: 'Covered' },
  ],
  ['an employee without an answer', 'Age,Covered|40,Y|30,|50,N', '40, Waived, Waived', { names: 'Covered' }],
  [
    'a dependent who is not marked as eligible',
    'Rel,Age,Eligible|EE,40,Y|CH,25,|EE,30,Y|CH,5,Y',
    '40, 30 5d',
    { names: 'Eligible' },
  ],
  [
    'a spouse without a mark',
    'Age,Spouse Age,Spouse Enrolled|40,38,|30,31,X',
    '40, 30 31s',
    { names: 'Spouse Enrolled' },
  ],
  [
    'a marked spouse without an age',
    'Age,Spouse Age,Spouse Enrolled|40,,Y|30,31,N',
    '40 38s, 30',
    { names: 'Spouse Age' },
  ],
  [
    'marks under the name of the benefit',
    'Rel,Age,Medical,Dental|EE,40,X,X|SP,38,,X|EE,30,X,',
    '40, 30',
    { asks: ['Medical=coverage'], names: 'Medical' },
  ],
  [
    'a dependent without a date of medical coverage',
    'Rel,Age,Medical Effective Date|EE,40,1/1/2026|SP,38,|CH,5,1/1/2026',
    '40 38s 5d',
    { notes: 'Medical Effective Date' },
  ],
  [
    'an employee without an insurer',
    'Age,Medical Carrier|40,Heron|30,',
    '40, 30',
    { notes: 'Medical Carrier' },
  ],
  ['marks beside tiers', 'Rel,Age,Enrolled,Tier|EE,40,Y,ES|SP,38,,|EE,30,Y,EE', '40 38s, 30'],
  ['marks for waivers', 'Rel,Age,Waived|EE,40,|SP,38,X|CH,5,|EE,30,X', '40 5d, Waived'],
  ['a cross beside a check mark', 'Age,Enrolled|40,✓|30,X', '40, Waived', { names: 'Enrolled' }],
  [
    'an answer for all children',
    'Age,Child 1 Age,Child Coverage|40,5,N|30,7,Y',
    '40, 30 7d',
    { asks: ['Child Coverage=?'] },
  ],
]);

const benefits = toSamples('small-group', [
  ['the end of dental coverage', ',,Medical,Dental|Name,Age,Tier,Term Date|A,40,EE,3/1/2026', '40'],
  [
    'an unknown benefit as a heading',
    ',,Medical,Legal|Name,Age,Tier,Election|A,40,EE,Waived|B,30,EE,EE',
    '40, 30',
    { asks: ['Election=?'] },
  ],
  [
    'a dental insurer',
    'Name,Age,Carrier|A,40,Heron Health|B,30,Ibis Dental',
    '40, Waived',
    { asks: ['Carrier=?'] },
  ],
  [
    'benefits as headings',
    ',,Dental,Medical,Vision|Name,Age,Election,Election,Election|A,40,Waived,EE,EE|B,30,EE,Waived,EE',
    '40, Waived',
  ],
  [
    'headings over two columns',
    ',,Medical Plan,,Dental Plan,,|Rel,Age,Tier,Waived,Tier,Waived,Status|EE,40,ES,,EE,Y,Active|SP,38,,,,,|EE,30,EE,,EE,,Terminated',
    '40 38s, Not eligible',
  ],
  [
    'headings with insurers',
    ',,Health (Heron PPO),Ibis Dental|Name,Age,Coverage,Coverage|A,40,EE,Waived|B,30,EE,EE',
    '40, 30',
  ],
  ['a heading for dental alone', ',,Dental|Name,Age,Coverage|A,40,Waived|B,30,EE', '40, 30'],
  ['a title that mentions dental', 'Elm Street Dental,,|Name,Age,Coverage|A,40,Waived|B,30,EE', 'Waived, 30'],
  [
    'two elections without headings',
    'Name,Age,Election,Election|A,40,EE,Waived|B,30,EE,EE',
    '40, 30',
    { asks: ['Election, column D=?'] },
  ],
  [
    'a second column of tiers',
    'Name,Age,Election,Election.1|A,40,EE,Waived|B,30,EE,EE',
    '40, 30',
    { asks: ['Election.1=?'] },
  ],
  [
    'benefits in brackets',
    'Name,Age,Tier (Medical),Tier (Life),Waived (Dental)|A,40,EE,Waived,Y|B,30,Waived,EE,N',
    '40, Waived',
  ],
  [
    'a list of benefits',
    'Rel,Age,Plans|EE,40,Medical + Dental|SP,38,Dental/Vision|EE,30,Vision only',
    '40, Waived',
  ],
  ['benefits as the coverage', 'Name,Age,Coverage Type|A,40,Health & Life|B,30,Basic Life', '40, Waived'],
  ['initials of benefits', 'Name,Age,Lines of Coverage|A,40,M/D/V|B,30,D/V', '40, Waived'],
  [
    'a row for each benefit',
    'ID,Name,Rel,Age,Benefit,Tier|1,A,EE,40,Dental,ES|1,B,SP,38,Dental,|1,A,EE,40,Medical,EE|2,C,EE,30,Dental,EE|2,C,EE,30,Vision,EE',
    '40, Waived',
  ],
  [
    'a dental plan among others',
    'Name,Age,Plan|A,40,Gold PPO|B,30,Ibis Dental Basic',
    '40, Waived',
    { asks: ['Plan=?'] },
  ],
  ['benefits besides medical', 'Name,Age,Benefits|A,40,Dental|B,30,Vision', '40, 30', { notes: 'Benefits' }],
  [
    'benefits that are waived',
    'Name,Age,Declined Benefits|A,40,Dental|B,30,Medical',
    '40, Waived',
    { asks: ['Declined Benefits=?'] },
  ],
  ['a mark for dental only', 'Name,Age,Dental Only|A,40,|B,30,Y', '40, Waived', { asks: ['Dental Only=?'] }],
  ['a waiver of dental', 'Name,Age,Election|A,40,Waived dental|B,30,EE', '40, 30', { names: 'Election' }],
  [
    'a dental practice',
    'Name,Age,Department,Title|A,40,Dental,Dental Assistant|B,30,Medical,Nurse',
    '40, 30',
  ],
]);

const codes = toSamples('small-group', [
  ['marital statuses as relationships', 'Age,Relationship|40,M|60,W|30,S', '40, 60, 30'],
  ['W among marital statuses', 'Age,Status|40,M|60,W|30,D', '40, 60, 30'],
  ['marital statuses in words', 'Age,Status|40,Married|60,W|30,Separated', '40, 60, 30'],
  ['W among statuses', 'Age,Status|40,A|60,W|30,T|20,L', '40, Waived, Not eligible, 20'],
  ['W beside S', 'Age,Status|40,S|60,W', '40, 60', { asks: ['Status=?'] }],
  ['S among statuses', 'Age,Status|40,A|60,S|30,T', '40, 60, Not eligible', { notes: 'Status' }],
  ['T beside hours', 'Age,Status|40,FT|60,PT|30,T', '40, 60, Not eligible', { notes: 'Status' }],
  ['L and P', 'Age,Status|40,A|60,L|30,P', '40, 60, 30', { notes: 'Status' }],
  ['S as the only tier', 'Rel,Age,Tier|EE,40,S|SP,38,|EE,30,W', '40, Waived'],
  ['S beside EE and ES', 'Rel,Age,Tier|EE,40,S|EE,50,EE|EE,30,ES|SP,31,', '40, 50, 30 31s'],
  ['S for single coverage', 'Rel,Age,Tier|EE,40,S|SP,38,|EE,30,ES|SP,31,', '40, 30 31s'],
  ['S for a spouse', 'Rel,Age,Tier|EE,40,S|SP,38,|EE,30,E|SP,31,', '40 38s, 30', { names: 'Tier' }],
  [
    'E for enrolled',
    'Rel,Age,Election|EE,40,E|SP,38,|EE,30,W|EE,50,Y',
    '40 38s, Waived, 50',
    { names: 'Election' },
  ],
  ['S for a son', 'Rel,Age|EE,40|S,19|EE,30|W,31', '40 19d, 30 31s', { names: 'Rel' }],
  ['T and F', 'Age,Enrolled|40,T|30,F', '40, Waived'],
]);

const suggestions = toSamples('small-group', [
  ['a second date of birth', 'Name,DOB,Birth|A,1/1/1987,1/1/1989', '40 38s', { asks: ['Birth=?'] }],
  [
    'yes for medical',
    'Name,Age,Health Plan?|A,40,Y|B,30,N',
    '40, Waived',
    { asks: ['Health Plan?=coverage'] },
  ],
  ['yes for other coverage', 'Name,Age,Other Coverage|A,40,Y|B,30,N', '40, 30', { notes: 'Other Coverage' }],
  ['yes for no', 'Name,Age,Not Enrolling|A,40,Y|B,30,N', 'Waived, 30', { asks: ['Not Enrolling=?'] }],
  ['opting out', 'Name,Age,Opt Out|A,40,Y|B,30,N', 'Waived, 30', { asks: ['Opt Out=waived'] }],
  ['opting in', 'Name,Age,Opt In|A,40,Y|B,30,N', '40, Waived', { asks: ['Opt In=coverage'] }],
  ['Medicare', 'Name,Age,Medicare Eligible|A,66,Y|B,30,N', '66, 30', { notes: 'Medicare Eligible' }],
  [
    'a last day',
    'Name,Age,Last Day|A,40,|B,30,11/30/2026',
    '40, Not eligible',
    { asks: ['Last Day=end date'] },
  ],
  [
    'the end of a leave',
    'Name,Age,Leave End Date|A,40,|B,30,11/30/2026',
    '40, 30',
    { notes: 'Leave End Date' },
  ],
  [
    'dates for relatives',
    'Name,Age,Wife,Kid 2 Bday|A,40,1/1/1989,1/1/2022',
    '40 38s 5d',
    { asks: ['Wife=spouse date of birth', 'Kid 2 Bday=child 2 date of birth'] },
  ],
  ['short statuses', 'Name,Age,Stat|A,40,A|B,30,T', '40, Not eligible', { asks: ['Stat=status'] }],
  ['the status of something else', 'Name,Age,Gym|A,40,Active|B,30,Inactive', '40, 30', { asks: ['Gym=?'] }],
  ["last year's tiers", 'Rel,Age,Prior Tier|EE,40,EE|SP,38,', '40 38s', { asks: ['Prior Tier=?'] }],
  [
    'a link',
    'ID,Rel,Age,Belongs To|11,EE,40,|12,EE,30,|13,CH,5,11',
    '40 5d, 30',
    { asks: ['Belongs To=family ID'] },
  ],
  ['children who are counted and listed', 'Rel,Age,# of Children|EE,40,1|CH,5,|EE,30,0', '40 5d, 30'],
  [
    'hours and an end date',
    'Age,Employment Status,Term Date|40,Full-Time,|30,Part-Time,6/30/2026',
    '40, Not eligible',
  ],
]);

const pay = toSamples('ichra', [
  ['codes for exempt', 'Pay Type,Hourly Rate,Annual Salary|NE,20,41600|E,25,52000', '31200, 52000'],
  [
    'an unknown kind of pay',
    'Pay Type,Hourly Rate,Annual Salary|Wage,20,41600|Salary,25,52000',
    '41600, 52000',
    { notes: 'Hourly Rate' },
  ],
  [
    'hours and pay in one column',
    'Class,Hourly Rate,Annual Salary|Full-time Hourly,20,41600|Full-time Salaried,25,52000',
    '31200, 52000',
  ],
  ['non-exempt', 'Pay Type,Hourly Rate,Annual Salary|Non-Exempt,20,41600|Exempt,25,52000', '31200, 52000'],
  ['an FLSA status', 'FLSA Status,Pay Rate,Annual Salary|Nonexempt,20,41600|Exempt,25,52000', '31200, 52000'],
  ['exempt or not', 'Exempt?,Hourly Rate,Salary|No,20,41600|Yes,25,52000', '31200, 52000'],
  [
    'a type of employee',
    'Employee Type,Hourly Rate,Annual Salary|Hourly,20,41600|Salaried,25,52000',
    '31200, 52000',
  ],
  ['H and S as a class', 'Class,Hourly Rate,Annual Salary|H,20,41600|S,25,52000', '31200, 52000'],
  [
    'salaried or not',
    'Salaried,Hourly Rate,Annual Salary|N,20,41600|Y,25,52000',
    '31200, 52000',
    { asks: ['Salaried=?'] },
  ],
  ['H and S', 'Status,Hourly Rate,Annual Salary|H,20,41600|S,25,52000', '31200, 52000'],
  [
    'a salary that is not exempt',
    'Pay Type,FLSA,Hourly Rate,Annual Salary|Salary,Non-Exempt,20,41600',
    '41600',
  ],
  ['a rate for some', 'Hourly Rate,Annual Salary|20,41600|,52000', '31200, 52000'],
  ['a rate for all', 'Hourly Rate,Annual Salary|20,41600|25,52000', '41600, 52000', { notes: 'Hourly Rate' }],
  [
    'a salaried rate alone',
    'Pay Type,Hourly Rate|Hourly,20|Salary,25',
    '31200, 52000',
    { names: 'Hourly Rate' },
  ],
  [
    'a short header for the rate',
    'Wage Hr,Annual Salary|20.00,41600|,52000',
    '31200, 52000',
    { asks: ['Wage Hr=hourly rate'] },
  ],
  ['yearly compensation', 'Comp Annual|52000', '52000', { asks: ['Comp Annual=yearly income'] }],
  ['a paycheck', 'Earned per Check|2000', '52000', { asks: ['Earned per Check=?'] }],
  ['a bonus', 'Annual Salary,Annual Bonus|52000,5000', '52000', { notes: 'Annual Bonus' }],
  ['short words for pay', 'Pay Type,Hrly Rate,Annual Salary|Hrly,20,41600|Sal,25,52000', '31200, 52000'],
  [
    'ADP',
    'Position Status,Worker Category Description,Regular Pay Rate Description,Regular Pay Rate Amount,Annual Salary,Rate 2|Active,Full Time,Hourly,20,41600,22.00|Leave,Part Time,Salary,2000,52000,|Terminated,Full Time,Hourly,18,37440,',
    '31200, 52000, Not eligible',
    { layout: 'ADP' },
  ],
  [
    'ADP with a former position',
    'Associate ID,Position Status,Primary Position,Regular Pay Rate Amount|Q1,Terminated,No,18|Q1,Active,Yes,20',
    '31200',
    { layout: 'ADP' },
  ],
  [
    'Paycom',
    'RATE 1,PAY TYPE,ANNUAL SALARY,DOL STATUS,DLExpirationDate,Termination_Date|20.00,Hourly,20800,Part-Time,1/1/2026,00/00/0000|2000,Salary,52000,Full-Time,,00/00/0000',
    '31200, 52000',
    { layout: 'Paycom' },
  ],
  [
    'Paylocity without yearly pay',
    'Pay Type Code,Pay Frequency Code,Base Rate,Per Check Salary|Hourly,B,20.0000,0.00|Salary,B,25.0000,2000.00|Salary,S,25.0000,2000.00',
    '31200, 52000, 48000',
    { layout: 'Paylocity' },
  ],
  [
    'Employee Navigator',
    'Annual Base Salary,Hourly Rate,Annual Benefit Salary,ACA Classification,Is Exempt,Termination Date|52000,25,52000,Eligible,Y,|41600,20,41600,Variable Hour,N,|37440,18,37440,Eligible,N,5/29/2026|20800,10,20800,Ineligible,N,',
    '52000, 31200, Not eligible, Not eligible',
    { layout: 'Employee Navigator' },
  ],
  [
    'a known layout with another column',
    'Rate_1,Pay_Type,DOL_Status,Stat|20,Hourly,Full-Time,A|20,Hourly,Full-Time,T',
    '31200, Not eligible',
    { layout: 'Paycom', asks: ['Stat=status'] },
  ],
]).map((sample) => ({ ...sample, file: `Age,ZIP,${sample.file.replaceAll('|', '|40,77004,')}` }));

const books = toSamples('book', [
  ['IDs that a spreadsheet shortened', 'Name,Age,Family ID|Al Ash,40,7E+11|Bo Bay,30,7E+11', '40, 30'],
  [
    'more members than ages',
    'Name,Age,Number of Members|Al Ash,40,2|Bo Bay,30,1',
    '40 38, 30',
    { names: 'Number of Members' },
  ],
  [
    'fewer members than ages',
    'Name,Ages,Lives|Al Ash,40 8,1|Bo Bay,30 31,2',
    '40 8-, 30 31',
    { asks: ['Lives=number covered'], names: 'Lives' },
  ],
  [
    'members of the household',
    'Name,Age,Household Members|Al Ash,40,2|Bo Bay,30,1',
    '40 38, 30',
    { asks: ['Household Members=number covered'], names: 'Household Members' },
  ],
  ['a count in each row', 'Name,Rel,Age,Member Count|Al Ash,Self,40,1|Cy Ash,Son,8,1', '40 8d'],
  [
    'a count of dependents',
    'Name,Age,Dependents|Al Ash,40,1|Bo Bay,30,0',
    '40 8d, 30',
    { asks: ['Dependents=?'] },
  ],
  [
    'the year to renew for',
    'Name,Age,Effective Date|Al Ash,40,1/1/27|Bo Bay,30,1/1/2027',
    '40, 30',
    { notes: 'Effective Date' },
  ],
  ['the year in which clients joined', 'Name,Age,Year|Al Ash,40,2021|Bo Bay,30,2026', '40, 30'],
  ['plan variants', 'Name,Age,CSR|Al Ash,40,94|Bo Bay,30,', '40, 30', { notes: 'CSR' }],
  ['a named spouse', 'Name,Age,Spouse|Al Ash,40,Bea Ash|Bo Bay,30,', '40 38s, 30', { asks: ['Spouse=?'] }],
  ['numbered applicants', 'Name,Age,Applicant 2 DOB|Al Ash,40,1/1/2019|Bo Bay,30,', '40 8d, 30'],
  [
    'an application for two',
    'Name,Age,FFM App ID|Al Ash,40,71|Bo Bay,30,72|Cy Oak,38,71',
    '40 38, 30',
    { asks: ['FFM App ID=family ID'] },
  ],
  [
    'an application for two subscribers',
    'Name,Rel,Age,Application ID|Al Ash,Self,40,71|Bo Bay,Self,30,72|Cy Oak,Self,38,71',
    '40 38-, 30, 38 40-',
    { asks: ['Application ID=family ID'], names: 'Application ID' },
  ],
  [
    'a plan of the spouse',
    'Name,Age,Spouse Age,Spouse Plan|Al Ash,40,38,12345TX0010002',
    '40 38s-',
    { asks: ['Spouse Plan=?'] },
  ],
  [
    'a count of the insured',
    'Name,Age,# on Policy|Al Ash,40,2|Bo Bay,30,1',
    '40 38, 30',
    { asks: ['# on Policy=number covered'], names: '# on Policy' },
  ],
  [
    'a short word for the end',
    'Name,Age,Exp Date|Al Ash,40,12/31/2025|Bo Bay,30,12/31/2026',
    '30',
    { asks: ['Exp Date=end date'] },
  ],
  ["this year's ages", 'Name,Current Age|Al Ash,39', '40', { asks: ['Current Age=?'] }],
  ['others in the household', 'Name,Age,Other 1 DOB,Other 1 Covered|Al Ash,40,1/1/2019,No', '40 8d-'],
  [
    'a policy number',
    'Name,Age,Policy No|Al Ash,40,U1|Cy Ash,8,U1',
    '40 8',
    { asks: ['Policy No=family ID'] },
  ],
  ['a group number', 'Name,Age,Group No|Al Ash,40,G1|Bo Bay,30,G1', '40, 30', { notes: 'Group No' }],
  [
    "an agency's records",
    'Name,Age,Autopay,Paid Through Date,Commission,Payment Option,Cross-sell|Al Ash,40,Yes,10/31/2026,20.00,Monthly,Dental|Bo Bay,30,No,,20.00,Annual,',
    '40, 30',
  ],
  [
    'HealthSherpa',
    'first_name,dob,applying,policy_status,date_effectuated,dmi_expired_count,applicant_count,spouse_dob,spouse_applying,other_10_dob,other_10_applying|Al,1/1/1987,false,PendingFollowups,,1,2,1/1/1989,true,1/1/2019,true|Bo,1/1/1997,true,Effectuated,12/1/2025,0,1,,false,,|Cy,1/1/1977,true,Cancelled,,0,1,,,,',
    '40- 38s 8d, 30',
    { layout: 'HealthSherpa' },
  ],
  [
    'HealthSherpa without the dependents',
    'First Name,DOB,FFM App ID,Applicant Count|Al,1/1/1987,71,2|Bo,1/1/1997,72,1',
    '40 38s, 30',
    { layout: 'HealthSherpa', names: 'Applicant Count' },
  ],
]).map((sample) => ({
  ...sample,
  file: `ZIP,Income,Plan,${sample.file.replaceAll('|', '|77004,50000,12345TX0010001,')}`,
}));

/** These have no income. */
const insurers = toSamples('book', [
  [
    'Oscar',
    'Member name,Date of birth,Mailing address,Plan,Lives,Coverage end date,Policy status,Renewal plan,Renewal premium amount,Estimated FPL|Al Ash,1987-01-01,"12345 Elm St, Houston, TX 77004",Gold,1,2026-12-31,Grace period,Gold,90.00,150|Bo Bay,1997-01-01,"2 Oak St, Houston, TX 77009-1234",Gold,2,2026-12-31,Active,,,200|Cy Oak,1977-01-01,"3 Fir St, Houston, TX 77004",Gold,1,2026-04-30,Inactive,,,150',
    '40, 30 31s',
    { layout: 'Oscar', names: 'Lives' },
  ],
  [
    'Molina',
    'Member_First_Name,State,Zip,State,dob,Product,End_Date,Status,Net_Due_Amount,Scheduled_Term_Date,Broker_End_Date|Al,TX,77004,TX,1/1/1987,Silver 1,12/31/2026,Pending Payment,20.00,,6/30/2026|Bo,TX,77004,TX,1/1/1997,Silver 1,5/31/2026,Terminated,0,5/31/2026,',
    '40',
    { layout: 'Molina' },
  ],
]);

export const samples: readonly Sample[] = [
  ...marks,
  ...benefits,
  ...codes,
  ...suggestions,
  ...pay,
  ...books,
  ...insurers,
];
