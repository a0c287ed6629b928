import { expect, test } from 'bun:test';
import { toPrice } from '../../../../src/plan/care/cost-sharing.ts';
import { convertCatalog } from '../catalog.fixture.ts';
import { toDefault } from '../review-types.ts';

const defaults = [toDefault('planYear', '2027'), toDefault('planType', 'PPO'), toDefault('deductible', '7')];
const accept = (csv, given = defaults) => convertCatalog(csv, { given, isAccepted: true });

/** Chooses the answers whose labels begin with `labels`. Each must be needed, and no question may remain. */
async function answer(csv, ...labels) {
  const given = [...defaults];
  for (const label of labels) {
    const { reviews, plans } = await accept(csv, given);
    expect(plans).toEqual([]);
    given.push(...reviews[0].questions[0].answers.find((each) => each.label.startsWith(label)).corrections);
  }
  const { reviews, plans } = await accept(csv, given);
  expect(reviews[0].questions).toEqual([]);
  return plans;
}

test.each([
  ['ID,Basic,Major\nA,80%,40%', ['The plan pays'], '20% coinsurance; 60% coinsurance'],
  ['ID,Basic,Major\nA,80%,40%', ['The member pays'], '80% coinsurance; 40% coinsurance'],
  ['ID,Basic,Major\nA,20%,50%', [], '20% coinsurance; 50% coinsurance'],
  ['ID,Basic,Major\nA,20%,70% coinsurance', [], '20% coinsurance; 70% coinsurance'],
  ['ID,Basic,Major\nA,80,50', ['Percentages that the plan'], '20% coinsurance; 50% coinsurance'],
  ['ID,Basic,Major\nA,80,50', ['Copays'], '$80 copay; $50 copay'],
  ['ID,Basic,Major\nA,0.8,0.5', ['The plan pays'], '20% coinsurance; 50% coinsurance'],
  ['ID,ER coinsurance\nA,80', ['The plan pays'], '20% coinsurance'],
  ['ID,ER (you pay)\nA,80%', [], '80% coinsurance'],
  ['ID,ER\nA,60%\nB,75', ['The member pays'], '60% coinsurance; $75 copay'],
  [
    'ID,ER\nA,0.25\nB,75\nC,1',
    ['The member pays 25%', 'The member pays 100%'],
    '25% coinsurance; $75 copay; 100% coinsurance',
  ],
  ['ID,ER\nA,0.25\nB,1', ['The member pays 25%', 'A $1'], '25% coinsurance; $1 copay'],
  [
    'ID,PCP/Spec\nA,$30/$60 after deductible',
    ['For both'],
    '$30 copay after deductible; $60 copay after deductible',
  ],
  ['ID,PCP/Spec\nA,$30/$60 after deductible', ['Only'], '$30 copay; $60 copay after deductible'],
  ['ID,PCP/Spec\nA,$30/$60\nB,20%', ['For both'], '$30 copay; $60 copay; 20% coinsurance; 20% coinsurance'],
  ['ID,PCP/Spec\nA,$30/$60\nB,20%', ['Only'], '$30 copay; $60 copay; 20% coinsurance'],
  ['ID,ER\nA,80%\nB,$75 copay\nC,Covered 100%', ['The plan pays'], '20% coinsurance; $75 copay; No charge'],
  ['ID,ER\nA,80%\nB,$75', ['The plan pays', 'No'], '20% coinsurance'],
  [
    'ID,PCP/Spec\nA,$30/$60\nB,80%',
    ['The plan pays', 'Yes', 'For both'],
    '$30 copay; $60 copay; 20% coinsurance; 20% coinsurance',
  ],
  ['ID,ER\nA,999.99\nB,99', ['No, it is not covered'], 'Not covered; $99 copay'],
  ['ID,PCP,PCP_DED_IND\nA,0.00,Y', ['Import the prices without'], 'No charge'],
  ['ID,PCP,Deductible applies to\nA,$5,All services', ['Import the prices without'], '$5 copay'],
  ['ID,PCP,Basis\nA,$5,After deductible', ['Import the prices without'], '$5 copay'],
  ['ID,Generic,RX_DED_IND\nA,$5,1', ['Import the prices without'], '$5 copay'],
  ['ID,IP coins,IP copay per day\nA,0%,$250', ['Import the prices without'], 'No charge'],
  ['ID,PCP,Embedded deductible\nA,$5,Y', [], '$5 copay'],
  ['ID,Copay,Coinsurance\nA,$5/$9,20%', [], '$5 copay; $9 copay'],
  [
    'ID,Emerg_Rm__c\nA,Ded/25%\nB,$50 a/d\nC,Not Cov',
    [],
    '25% coinsurance after deductible; $50 copay after deductible; Not covered',
  ],
  ['ID,ER (plan pays)\nA,You pay 70%', [], '70% coinsurance'],
  ['ID,Orthodontia\nA,$1500', ['A limit'], ''],
  ['ID,Chiropractic\nA,20', ['A price'], '$20 copay'],
  ['ID,Office visit\nA,80/20', [], ''],
  [',,Plan pays\nID,Ded,ER\nA,5,40%', [], ''],
  ['ID,ER,ER coinsurance\nA,30% after deductible,0.3', [], '30% coinsurance after deductible'],
  ['ID,ER,OON ER\nA,$5,60% coinsurance', [], '$5 copay'],
  ['ID,ER\nA,NC', ['Not covered'], 'Not covered'],
])('the prices of the sheet %j are imported after the answers %j', async (csv, labels, prices) => {
  const plans = await answer(csv, ...labels);
  expect(plans.flatMap(({ benefits }) => benefits.map(toPrice)).join('; ')).toBe(prices);
});

test.each([
  [
    'ID,PCP,Inpatient\nA,20%,20%\nB,20%,30%\nC,$25,80%',
    '1 of 5 percentages is above 50%: "80%" in row 4 of "Inpatient".',
  ],
  [
    'ID,PCP / Specialist\nA,20% / 70%\nB,20% / 70%',
    '2 of 4 percentages are above 50%: "20% / 70%" in row 2 of "PCP / Specialist"; "20% / 70%" in row 3 of',
  ],
  ['ID,ER coinsurance\nA,20\nB,80', '1 of 2 percentages is above 50%: "80" in row 3'],
  ['ID,ER coinsurance\nA,0.2\nB,0.8', '1 of 2 percentages is above 50%: "0.8" in row 3'],
  [
    'ID,ER\nA,30% coinsurance\nB,80% coinsurance',
    '1 of 2 percentages is above 50%: "80% coinsurance" in row 3',
  ],
  ['ID,Basic (plan pays),Major\nA,80%,40%\nB,80%,60%', '1 of 2 percentages is above 50%: "60%" in row 3'],
  ['ID,Basic (plan pays),Major\nA,80%,40%', '1 of 2 percentages is above 50%: "80%" in row 2 of "Basic'],
  [`ID,ER${[...'ABCDE'].map((key) => `\n${key},80%`).join('')}`, '"80%" in row 4 of "ER"; and 2 more.'],
])('the question who pays counts the high percentages of %j, and names their rows', async (csv, words) => {
  const [{ text, answers }] = (await accept(csv)).reviews[0].questions;
  expect(text).toContain(words);
  expect(text).toContain('correct them in the sheet');
  expect(answers.flatMap(({ corrections }) => corrections).filter(({ value }) => value)).toEqual([]);
});

test('an answer for the column with high percentages leaves the question open for the others', async () => {
  const basic = { header: 'Basic', meaning: 'benefit basic-dental-adult (plan pays)' };
  const { reviews } = await accept('ID,Basic,Major\nA,80%,40%', [...defaults, basic]);
  expect(reviews).toMatchObject([{ isConfirmed: false, questions: [{ headers: ['Major'] }] }]);
});

test.each([
  ['Yes', 0],
  ['No', 7],
])('after the answer %s, a deductible of "None" is %d', async (label, deductible) => {
  const [plan] = await answer('ID,Ded\nA,None\nB,$50/$150\nC,none', label);
  expect(plan.planCostShares.deductible).toBe(deductible);
});

test.each([
  ['ID,OOP\nA,9999999.99', ['No'], undefined],
  ['ID,OOP\nA,"$99,999/$99,999"', ['No'], undefined],
  ['ID,OOP\nA,9999.00', ['Yes'], 9999],
  ['ID,OOP\nA,9990', [], 9990],
  ['ID,Employee + family OOP\nA,9000', [], undefined],
  [',Family,Individual\nID,OOP,OOP\nA,9000,4500', [], 4500],
  ['Family plans\nID,Ded,OOP\nA,5,4500', [], 4500],
])('the out-of-pocket maximum of the sheet %j is settled by the answers %j', async (csv, labels, maximum) => {
  const [plan] = await answer(csv, ...labels);
  expect(plan.planCostShares.outOfPocketLimit).toBe(maximum);
});

test('a coinsurance of 0% beside a deductible raises a question, except for preventive care', async () => {
  const csv = 'ID,Ded,Hospital (plan pays),Preventive (plan pays)\nA,500,100%,100%';
  const [{ questions }] = (await accept(csv)).reviews;
  expect(questions).toMatchObject([{ headers: ['Hospital (plan pays)'], isOptional: true }]);
  const { plans } = await accept(csv, [...defaults, ...questions[0].answers[1].corrections]);
  expect(plans[0].benefits.map(toPrice)).toEqual(['No charge after deductible', 'No charge']);
});

test('a value that all plans lack stops the import, and one that only some lack does not', async () => {
  const { reviews } = await accept('ID,Plan type,Rx ded\nA,PPO,50\nB,,50', []);
  expect(reviews[0].questions).toMatchObject([
    { text: expect.stringContaining('2 plans have no year.'), defaultFor: 'planYear', isOptional: false },
    { text: expect.stringContaining('"Rx ded" is only for drugs'), isOptional: false },
    { defaultFor: 'planType', isOptional: true },
  ]);
});

test.each([
  ['School,Ded,PCP\nOak,5,$5\nElm,6,$5', ['Use "School"'], ['Oak', 'Elm']],
  ['ID,Carrier,Ded\nA,Oak,5\nA,Elm,6', ['Use "Carrier" and "ID"'], ['Oak_A', 'Elm_A']],
  ['ID,Carrier,Zone\nA,Oak,E\nA,Elm,E\nA,Oak,W', ['Use'], ['Oak_A_E', 'Elm_A_E', 'Oak_A_W']],
  ['ID,Year,Ded\nA,2026,5\nA,2027,6\nA,2027,6', [], ['A', 'A']],
])('the key column of the sheet %j is settled by the answers %j', async (csv, labels, keys) => {
  expect((await answer(csv, ...labels)).map(({ objectId }) => objectId.split(':')[1])).toEqual(keys);
});

test.each([
  ['As text', ['80%', '$300']],
  ['As numbers', [0.8, 300]],
])('percentages among other numbers are stored after the answer "%s"', async (label, values) => {
  const plans = await answer('ID,Ded,Subsidy\nA,5,80%\nB,5,$300', label);
  expect(plans.map(({ custom }) => custom.subsidy)).toEqual(values);
});

test.each([
  ['$389.50', 389.5],
  ['1/31/2027', '2027-01-31'],
])('one TBD among values like %s stops the import until either answer', async (text, value) => {
  const csv = `ID,Ded,Extra\nA,5,${text}\nB,5,${text}\nC,5,TBD\nD,5,N/A`;
  expect((await accept(csv)).reviews[0].questions[0].text).toContain('but also "TBD".');
  const listValues = async (label) => (await answer(csv, label)).map(({ custom }) => custom?.extra);
  expect(await listValues('As ')).toEqual([value, value, undefined, undefined]);
  expect(await listValues('As text')).toEqual([text, text, 'TBD', 'N/A']);
});

test('one TBD among yes and no gets only a note', async () => {
  expect((await accept('ID,Ded,Extra\nA,5,Y\nB,5,N\nC,5,TBD')).reviews).toMatchObject([
    { isConfirmed: true, questions: [{ isOptional: true }] },
  ]);
});

const costs = (planCostShares) => ({ planCostShares });
const price = (benefit) => ({ benefits: [benefit] });
const key = (id) => ({ objectId: `example.com:${id}:2027` });

test.each([
  [
    'ID,Medical Ded (Individual),Dental Ded\nA,1500,50',
    [costs({ deductible: 50 }), costs({ deductible: 1500 })],
  ],
  [
    'ID,PCP,PCP\nA,$20,$25',
    [price({ copay: 20 }), price({ copay: 25 }), price({ otherTiers: [{ copay: 25 }] })],
  ],
  ['ID,Start,Start\nA,2026-01-01,2027-01-01', [{ planYear: 2026 }, { planYear: 2027 }]],
  ['ID,ER\nA,80% coinsurance', [price({ coinsurance: 0.2 }), price({ coinsurance: 0.8 })]],
  ['ID,ER Copay (%)\nA,20', [price({ copay: 20 }), price({ coinsurance: 0.2 }), price({ coinsurance: 0.8 })]],
  [
    'ID,Ded,Family Ded\nA,$500/$1500,$1000/$3000',
    [
      costs({ familyDeductible: 1000, otherTiers: [{ deductible: 1500, familyDeductible: 3000 }] }),
      costs({ familyDeductible: 1500 }),
    ],
  ],
  [
    'ID,OOP,Family OOP\nA,$500/$1500,$1000',
    [costs({ outOfPocketLimit: 500, familyOutOfPocketLimit: 1000 }), costs({ familyOutOfPocketLimit: 1500 })],
  ],
  [
    'ID,ER,ER coinsurance\nA,30%,0.2',
    [price({ coinsurance: 0.3 }), price({ coinsurance: 0.2 }), { benefits: [] }],
  ],
  ['Contract ID,Plan ID\nH1,001', [key('H1_001'), key('001')]],
  ['Carrier,Plan ID\nElm,1', [key('Elm_1'), key('1')]],
])('the sheet %j stops the import, and each answer settles its question', async (csv, results) => {
  const [{ questions, isConfirmed }] = (await accept(csv)).reviews;
  expect({ questions, isConfirmed }).toMatchObject({ questions: [{}], isConfirmed: false });
  const answered = await Promise.all(
    questions[0].answers.map(({ corrections }) => accept(csv, [...defaults, ...corrections])),
  );
  expect(answered).toMatchObject(results.map((plan) => ({ plans: [plan], reviews: [{ questions: [] }] })));
});

test.each([
  ['two columns that agree', 'ID,Ded,Medical Ded\nA,$500,500'],
  ["coinsurance under Planbase's own header", 'ID,benefit ambulance\nA,80% coinsurance'],
  ['a HIOS ID beside another code', 'Plan ID,Contract ID\n12345TX0010001,C7'],
  [
    'a deductible that is not covered out of network',
    'ID,Ded\nA,In-Network: $500 / Out-of-Network: Not Covered',
  ],
])('nothing is asked about %s', async (_, csv) => {
  const { reviews, plans, said } = await accept(csv);
  expect(reviews[0].questions).toEqual([]);
  expect(plans).toMatchObject([costs({ deductible: csv.includes('Ded') ? 500 : 7 })]);
  expect(said).toEqual([expect.stringContaining('defaults')]);
});

test.each([
  ['a price', 'Carrier,Ded,Card\nElm,5,20% up to $50\nElm,5,10/30/60'],
  [
    "a column that makes a network's row a plan",
    'Carrier,Ded,Level,Wait\nElm,5,PPO,short\nElm,9,Non-network,long',
  ],
])('%s is not suggested as the key', async (_, csv) => {
  const [{ questions }] = (await accept(csv)).reviews;
  expect(questions[0]).toMatchObject({
    text: expect.stringContaining('Which column identifies'),
    answers: [],
  });
});

test('the deductible and the type that a sheet has are offered before a default', async () => {
  const csv = 'ID,Name,2027 Ded,2027 Family Ded\nA,Elm Gold (HMO-POS),$500,$900\nB,Repose PPO900,$900,$1800';
  const [year] = defaults;
  const [{ questions }] = (await accept(csv, [year])).reviews;
  expect(questions.map(({ answers }) => answers.length)).toEqual([2, 2]);
  const { plans } = await accept(csv, [year, ...questions.flatMap(({ answers }) => answers[0].corrections)]);
  expect(plans).toMatchObject([
    { planName: 'Elm Gold (HMO-POS)', planType: 'HMO-POS', ...costs({ deductible: 500 }) },
    { planType: 'PPO', ...costs({ deductible: 900 }) },
  ]);
});

test.each([
  ['Take the type', ['HMO', 'PPO', 'PPO']],
  ['Use "PPO"', ['PPO', 'PPO', 'PPO']],
])(
  'a name that contradicts the default type stops the import until the answer "%s"',
  async (label, types) => {
    const csv = 'ID,Name\nA,Elm HMO\nB,Elm PPO\nC,Elm HMO or EPO';
    expect((await accept(csv)).reviews[0].questions[0].text).toEndWith('1 name has another: "Elm HMO".');
    expect((await answer(csv, label)).map(({ planType }) => planType)).toEqual(types);
  },
);

test('keeping the default type for one name does not answer for another', async () => {
  const [{ questions }] = (await accept('ID,Name,Type\nA,Elm HMO,\nB,Oak,EPO')).reviews;
  expect(questions).toMatchObject([{ text: expect.stringContaining('fill in those types'), answers: [{}] }]);
  const given = [...defaults, ...questions[0].answers[0].corrections];
  const { reviews } = await accept('ID,Name,Type\nA,Elm HMO,\nB,Oak,EPO\nC,Fir POS,', given);
  expect(reviews[0].questions[0].text).toContain('1 name has another: "Fir POS".');
});

test.each([
  ['Store only the dates', '2026-08-14'],
  ['Keep the times', '8/14/2026 9:30 PM'],
])('a custom date with a time stops the import until the answer "%s"', async (label, approved) => {
  expect(await answer('ID,Ded,Approved\nA,5,8/14/2026 9:30 PM', label)).toMatchObject([
    { custom: { approved } },
  ]);
});

test('only one question at a time offers meanings for a column, and the answers add up', async () => {
  const csv = 'ID,Ded,ER\nA,500,80%\nB,500,0%';
  const [first, waiting] = (await accept(csv)).reviews[0].questions;
  expect(waiting).toMatchObject({ text: expect.stringContaining('First answer'), answers: [] });
  const [second] = (await accept(csv, [...defaults, ...first.answers[1].corrections])).reviews[0].questions;
  expect(second.answers[1].corrections).toEqual([
    { header: 'ER', meaning: 'benefit emergency-room (coinsurance) (after deductible)' },
  ]);
});
