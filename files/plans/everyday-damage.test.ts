import { expect, test } from 'bun:test';
import { quoteIfNeeded, testDamage, toRows, toText } from '../sheets/damage.fixture.ts';
import { convertDamaged } from './convert.fixture.ts';

const plans = toRows(
  'plan|planYear|planName|issuer|metalLevel|planType|state|validFrom|deductible|benefit|covered|notes|exclusions|copay',
  'A1|2027|Alder Gold|Alder, Inc.|Gold|PPO|TX|2027-01-01|1,000|Primary care|yes|Needs a referral||$25',
  'A1|2027||||||||Specialist|yes|Covers checkups, shots, and tests.\nVirtual visits are free.|Hair, nails|$60',
  'B2|2027|Birch|||HMO|TX|2027-01-01|2000|Primary care|yes|||$95',
  'B2|2027||||||||Urgent care|yes|See "Limits"||No charge',
);
const plansFile = toText(plans.map((cells) => cells.map(quoteIfNeeded)));

const readers = {
  plans: { rows: plans, read: (text) => convertDamaged({ 'plans.csv': text }) },
  rates: {
    rows: toRows(
      'plan|planYear|ratingArea|counties|age 0|age 21|age 40|tobacco 21',
      'A1|2027|1|48201, 48157|300|400||450',
      'A1|2027|2|48113|310||510|',
      'B2|2027|1|48201|320|420|520|',
      'B2|2027|2|48113|330|430|1,030|',
    ),
    read: (text) => convertDamaged({ 'plans.csv': plansFile, 'rates.csv': text }),
  },
};

testDamage(readers);

test('a swallowed row is reported although its commas look like those of a sentence', async () => {
  const table = [
    'plan,planYear,planName,deductible,benefit,copay,out-of-network copay,notes',
    'A,2026,Gold 500,500,Specialist,$25,100,"note',
    'B,2026,Gold 900,900,Specialist,$95,150,x"',
  ].join('\n');
  expect(JSON.stringify((await readers.plans.read(table)).said)).toContain('quotation mark');
});
