import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { openImporter } from '../../../test/clients/importer.ts';

const { run, bodies, folder } = openImporter();

const copays = () => bodies()[0].benefits.map(({ name, copay }: never) => `${name} ${copay}`);

test('files of CMS with prices alone give stored plans their premiums', async () => {
  await run(`plan,planYear,planType,state,validFrom,deductible,benefit,covered,attribute hiosPlanId,attribute serviceAreaId
P,2026,PPO,WY,2026-01-01,0,X-ray,yes,11111WY0010001-01,S1`);
  const [areas, places] = [join(folder, 'areas.csv'), join(folder, 'places.csv')];
  await Bun.write(
    areas,
    'BusinessYear,StateCode,IssuerId,ServiceAreaId,CoverEntireState\n2026,WY,11111,S1,Yes',
  );
  await Bun.write(places, 'State Code,FIPS County Code,Rating Area\nWY,56001,1');
  await run(
    'BusinessYear,PlanId,RatingAreaId,Age,IndividualRate\n2026,11111WY0010001,1,21,300',
    areas,
    places,
    '--replace',
  );
  expect(bodies()).toMatchObject([
    { benefits: [{ name: 'X-ray' }], premiums: [{ counties: ['56001'], prices: { '21': 300 } }] },
  ]);
});

test('files of CMS replace all values of a stored plan, also those that they no longer have', async () => {
  const benefits = join(folder, 'benefits.csv');
  const importYear = async (end: string, ...rows: string[]) => {
    await Bun.write(benefits, ['PlanId,BenefitName,IsCovered,CopayInnTier1', ...rows].join('\n'));
    const header =
      'BusinessYear,PlanId,PlanType,PlanEffectiveDate,TEHBDedInnTier1Individual,PlanExpirationDate';
    return await run(`${header}\n2026,P,PPO,1/1/2026,$0,${end}`, benefits, '--replace');
  };
  await importYear('12/31/2026', 'P,Scan,Covered,$5', 'P,Visit,Covered,$6');
  expect((await importYear('', 'P,Scan,Covered,$7')).output).toContain(
    'keeps what is not in the file: Visit',
  );
  expect([bodies()[0].validTo, copays()]).toEqual([undefined, ['Scan 7', 'Visit 6']]);
});
