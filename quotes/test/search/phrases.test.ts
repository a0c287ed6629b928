import { expect, test } from 'bun:test';
import { openPhrasePlans } from '../../../test/search/phrase-plans.ts';

const { list, expectPhrasesAgree } = await openPhrasePlans();

test('at least 95 percent of phrases list exactly the plans of the same filters', () =>
  expectPhrasesAgree({ hasCounties: true }));

test.each([
  [{ q: 'plans in St. George' }, { rows: [4] }],
  [{ q: 'in anchorage' }, { reading: { conditions: { county: '02020', zipCode: '99501' } } }],
  [{ q: 'in anchorage 99508' }, { reading: { conditions: { county: '02020', zipCode: '99508' } } }],
  [
    { q: 'in anchorage', county: '02020', zipCode: '99508' },
    { reading: { conditions: { county: '02020' } } },
  ],
  [{ q: 'hsa 77004' }, { rows: [2] }],
  [{ q: 'houston plans', county: '48201', age: '40', sort: 'premium' }, { rows: [2, 0] }],
  [{ q: 'hmo plans', county: '48201', age: '40', sort: 'premium' }, { rows: [0] }],
  [{ q: 'dallas county', county: '48201' }, { rows: [] }],
  [{ q: 'platinum in cook county' }, { rows: [], unmatched: ['q'] }],
])('a list with the parameters %j gives %j', async (query, expected) => {
  expect(await list(query)).toMatchObject(expected);
});
