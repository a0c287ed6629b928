import { expect, test } from 'bun:test';
import { convertFiles, readStated } from '../convert.fixture.ts';

const attributes = `BusinessYear,StateCode,IssuerId,StandardComponentId,ServiceAreaId,PlanId,PlanType,PlanEffectiveDate,TEHBDedInnTier1Individual,PlanMarketingName,SBCHavingDiabetesDeductible,SBCHavingDiabetesCopayment,SBCHavingDiabetesCoinsurance,SBCHavingDiabetesLimit
2026,WY,11111,11111WY0010001,S1,11111WY0010001-01,PPO,1/1/2026,$500,Whole,"$1,000",$20,$0,$5
2026,WY,22222,22222WY0010001,S1,22222WY0010001-01,PPO,1/1/2026,$500,Parts,,,,
`;
const rates = `BusinessYear,PlanId,RatingAreaId,RateEffectiveDate,RateExpirationDate,Age,IndividualRate,IndividualTobaccoRate,Couple
2026,11111WY0010001,Rating Area 1,2026-01-01,2026-12-31,0-14,100,100,
2026,11111WY0010001,Rating Area 1,2026-01-01,2026-12-31,15,100,100,
2026,11111WY0010001,Rating Area 1,2026-01-01,2026-12-31,64 and over,300.5,350,
2026,11111WY0010001,Rating Area 2,2026-01-01,2026-12-31,0-14,9999,,
2026,22222WY0010001,Rating Area 1,2026-01-01,2026-03-31,Family Option,20,,40
2026,22222WY0010001,Rating Area 1,2026-04-01,2026-06-30,Family Option,21,,0
2026,22222WY0010001,Rating Area 2,2026-01-01,2026-03-31,0-20,30,,
2026,22222WY0010001,Rating Area 2,2026-01-01,2026-03-31,21,0,,
`;
// Two insurers may have a service area of the same name. A spreadsheet removes the zero in front of a county.
const serviceAreas = `BusinessYear,StateCode,IssuerId,ServiceAreaId,ServiceAreaName,CoverEntireState,County,PartialCounty,ZipCodes
2026,WY,11111,S1,All,Yes,,,
2026,WY,22222,S1,Some,No,6001,No,
2026,WY,22222,S1,Some,No,56003,Yes,"82001, 82007;83001"
`;
const ratingAreas = `State Code,FIPS County Code,Rating Area,ZIP prefix
WY,06001,Rating Area 1,
WY,56002,Rating Area 1,
WY,56002,Rating Area 2,
WY,56003,Rating Area 1,820
WY,56003,Rating Area 2,83
`;
const files = {
  'plans.csv': attributes,
  'rates.csv': rates,
  'areas.csv': serviceAreas,
  'places.csv': ratingAreas,
};

test('finds the prices of plans where they are sold', async () => {
  const { plans, said } = await convertFiles(files);
  expect(said).toEqual(['places.csv row 4, Rating Area: "Rating Area 2" is the second one of county 56002.']);
  expect(plans.map(({ premiums, diabetesCost }) => ({ premiums, diabetesCost }))).toEqual([
    {
      diabetesCost: 1025,
      premiums: [
        {
          ratingArea: 1,
          counties: ['06001'],
          zipCodes: { '56003': ['820'] },
          prices: { '0': 100, '64': 300.5 },
          tobaccoPrices: { '0': 100, '64': 350 },
        },
      ],
    },
    {
      diabetesCost: undefined,
      premiums: [
        {
          ratingArea: 1,
          counties: ['06001'],
          zipCodes: { '56003': ['82001', '82007'] },
          validFrom: '2026-01-01',
          validTo: '2026-03-31',
          familyPrices: { adult: 20, couple: 40 },
        },
        {
          ratingArea: 1,
          counties: ['06001'],
          zipCodes: { '56003': ['82001', '82007'] },
          validFrom: '2026-04-01',
          validTo: '2026-06-30',
          familyPrices: { adult: 21 },
        },
        { ratingArea: 2, zipCodes: { '56003': ['83001'] }, prices: { '0': 30 }, lastAge: 20 },
      ],
    },
  ]);
});

test('stored plans get their prices in an order that does not change, so that an import can continue', async () => {
  const { 'plans.csv': _, ...others } = files;
  const given = Object.entries(others).map(([name, content]) => new File([content], name));
  // The last one has no prices in the files, and keeps its own.
  const stored = ['11111', '22222', '33333'].map((issuer) => ({
    objectId: issuer,
    planYear: 2026,
    state: 'WY',
    attributes: { hiosPlanId: `${issuer}WY0010001-01`, serviceAreaId: 'S1' },
  }));
  for (const exported of [stored, stored.toReversed()]) {
    const found = await readStated(given, exported);
    expect(found.map(({ objectId }) => objectId)).toEqual(['11111', '22222']);
  }
});

test('takes no prices or places of other years and states', async () => {
  const { plans } = await convertFiles({
    ...files,
    'rates.csv': `${rates}2025,11111WY0010001,Rating Area 1,2025-01-01,2025-12-31,0-14,90,,\n`,
    'areas.csv': `${serviceAreas}2025,WY,22222,S1,All,Yes,,,\n2026,TX,22222,S1,All,Yes,,,\n2026,WY,22222,S2,All,Yes,,,\n`,
    'places.csv': `${ratingAreas}TX,48001,Rating Area 1,\n`,
  });
  expect(plans).toEqual((await convertFiles(files)).plans);
});

test('has prices for smokers only if they differ, and the price of each kind of family', async () => {
  const dependents = ['OneDependent', 'TwoDependents', 'ThreeOrMoreDependents'];
  const columns = ['PrimarySubscriberAnd', 'CoupleAnd'].flatMap((who) =>
    dependents.map((count) => who + count),
  );
  const { plans } = await convertFiles({
    ...files,
    'rates.csv': `BusinessYear,PlanId,RatingAreaId,Age,IndividualRate,IndividualTobaccoRate,${columns}
2026,11111WY0010001,1,21,100,100
2026,11111WY0010001,2,Family Option,,,1,2,3,4,5,6`,
  });
  expect(plans[0]?.premiums?.map(({ tobaccoPrices, familyPrices }) => tobaccoPrices ?? familyPrices)).toEqual(
    [
      undefined,
      {
        adultAndOneChild: 1,
        adultAndTwoChildren: 2,
        adultAndThreeOrMoreChildren: 3,
        coupleAndOneChild: 4,
        coupleAndTwoChildren: 5,
        coupleAndThreeOrMoreChildren: 6,
      },
    ],
  );
});

test('says which file is missing', async () => {
  const { 'places.csv': _, ...others } = files;
  await expect(convertFiles(others)).rejects.toThrow('need three files together');
  const { 'plans.csv': __, ...prices } = files;
  await expect(convertFiles(prices)).rejects.toThrow('These files only have prices.');
});
