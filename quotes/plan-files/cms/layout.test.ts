import { expect, test } from 'bun:test';
import { openFiles } from '../../../files/plans/layouts.ts';

async function read(contents: readonly string[], state?: string) {
  const files = await openFiles(contents.map((text, at) => new File([text], `${at + 1}.csv`)));
  const states = state === undefined ? undefined : new Set([state]);
  const items = await Array.fromAsync(files?.read({ org: 'a', states }) ?? []);
  return items.filter(({ kind }) => kind !== 'origin');
}

const market = [
  `BusinessYear,PlanId,MetalLevel,ServiceAreaId,PlanType,PlanEffectiveDate,TEHBDedInnTier1Individual
2026,11111WY0010001-01,Silver,S1,PPO,1/1/2026,$500
2026,11111WY0010001-04,Silver,S1,PPO,1/1/2026,$500
2026,11111WY0010002-01,Silvr,S2,PPO,1/1/2026,ask
2026,11111WY0010003-01,Low,S1,PPO,1/1/2026,$50
2026,11111TX0010001-01,Silver,S1,PPO,1/1/2026,$500`,
  'BusinessYear,PlanId,RatingAreaId,Age,IndividualRate\n2026,11111TX0010001,1,0+,100\n2026,11111WY0010001,1,0+,ask',
  `BusinessYear,StateCode,IssuerId,ServiceAreaId,CoverEntireState,County
2026,WY,11111,S1,No,56001
2026,TX,11111,S1,Yes,`,
  'State Code,FIPS County Code,Rating Area\nWY,56001,1\nTX,48001,1',
];

test('lists the plans of a market before it states them, even unreadable ones and those without rates', async () => {
  const items = (await read(market, 'WY')).filter(({ kind }) => kind === 'listing' || kind === 'plan');
  expect(items[0]).toEqual({
    kind: 'listing',
    state: 'WY',
    planYear: 2026,
    isComplete: true,
    readers: expect.any(Array),
    plans: [
      { objectId: 'a:11111WY0010001-01:2026', benchmark: 'silver', counties: ['56001'] },
      { objectId: 'a:11111WY0010001-04:2026', benchmark: undefined, counties: ['56001'] },
      { objectId: 'a:11111WY0010002-01:2026', benchmark: 'silver', counties: undefined },
      { objectId: 'a:11111WY0010003-01:2026', benchmark: 'dental', counties: ['56001'] },
    ],
  });
});

test('ignores the rows of other states, with all their faults', async () => {
  expect(await read(market, 'TX')).toMatchObject([
    { kind: 'listing', state: 'TX' },
    { kind: 'plan', plan: { id: '11111TX0010001-01' } },
  ]);
});

test('reads renewals from the Plan ID Crosswalk', async () => {
  const crosswalk = `State,PlanID_2026,FIPSCode,ZipCode,CrosswalkLevel,ReasonForCrosswalk,PlanID_2027,AgeOffPlanID_2027
NH,11111NH0010001,33001,00000,1,2,11111NH0010002,11111NH0010005
NH,11111NH0010001,33003,3813,3,4,00000XX0000000,00000XX0000000
NH,11111NH0010003,33001,0,1,2,,
TX,11111TX0010001,48001,0,0,0,11111TX0010001,`;
  expect(await read([crosswalk], 'NH')).toMatchObject([
    { kind: 'cell', cell: { row: 4, column: 'PlanID_2027' } },
    {
      kind: 'renewals',
      state: 'NH',
      planYear: 2027,
      renewals: [
        {
          from: '11111NH0010001',
          to: '11111NH0010002',
          ageOffTo: '11111NH0010005',
          county: '33001',
          zipCode: undefined,
          reason: 2,
        },
        {
          from: '11111NH0010001',
          to: undefined,
          ageOffTo: undefined,
          county: '33003',
          zipCode: '03813',
          reason: 4,
        },
      ],
    },
  ]);
});

test('reads the counties of ZIP codes from the Census file, the one with the most land first', async () => {
  const census = `GEOID_ZCTA5_20|GEOID_COUNTY_20|AREALAND_PART
|48201|900
77001|48201|5000
77001|48339|12000000000
77001|48473|0
73949|40139|900
73949|48421|800
82001|56021|100`;
  expect(await read([census], 'TX')).toEqual([
    { kind: 'zip-counties', state: 'TX', counties: { 77001: ['48339', '48201'], 73949: ['40139', '48421'] } },
  ]);
});
