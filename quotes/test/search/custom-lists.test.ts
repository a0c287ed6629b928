import { expect, test } from 'bun:test';
import { listToEnd } from '../../../test/search/list-pages.ts';
import { makeOrg } from '../../../test/search/own-org.ts';
import { createPlans } from '../../../test/support/searchable.ts';

const understood = 'include=reading&include=meant&customWords=true';

test("a county's list has custom conditions, words, and sorts, too", async () => {
  const owner = await makeOrg();
  const priced = (fee) => ({
    planYear: 2026,
    validFrom: '2026-01-01',
    premiums: [{ ratingArea: 1, counties: ['01001'], prices: { 0: 100 * fee } }],
    custom: { fee, notes: 'Telehealth' },
  });
  await createPlans(
    [1, 2, 3].map((fee) => owner.plan(`p${fee}`, priced(fee))),
    owner.headers,
  );
  const find = (query) => listToEnd(owner, `county=01001&age=40&limit=1&custom=fee>%3D2&${query}`);
  expect(await find('sort=premium')).toEqual(['p2', 'p3']);
  expect(await find(`sort=premium&q=telehealth&${understood}`)).toEqual(['p2', 'p3']);
  expect(await find('customSort=-fee')).toEqual(['p3', 'p2']);
});
