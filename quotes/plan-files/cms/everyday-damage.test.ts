import { convertDamaged } from '../../../files/plans/convert.fixture.ts';
import { testDamage, toRows } from '../../../files/sheets/damage.fixture.ts';
import { writeMarket } from './market.fixture.ts';

const market = writeMarket([{ number: 1 }, { number: 2 }]);

testDamage({
  'CMS benefits': {
    rows: toRows(
      'PlanId|BenefitName|IsCovered|Exclusions|CopayInnTier1|CoinsInnTier1|Explanation',
      '11111TX0010001-01|Specialist Visit|Covered||$20|50%|Call first, please',
      '11111TX0010001-01|Acupuncture|Covered|Hair, nails|$30||',
      '11111TX0010002-01|Specialist Visit|Covered||$40|70%|Once a year.\nTwice for children.',
      '11111TX0010002-01|Acupuncture|Covered||$45|80%|',
    ),
    read: (text) => convertDamaged({ 'plans.csv': market['plans.csv'], 'benefits.csv': text }),
  },
});
