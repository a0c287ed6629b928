import { expect, test } from 'bun:test';
import { makeOrg } from '../search/own-org.ts';
import { call } from '../support/planbase.ts';
import { startApi } from '../support/role.ts';
import { createPlans } from '../support/searchable.ts';
import { openElastic } from './requests.ts';

const { plan, headers } = await makeOrg();
const planName = 'a '.repeat(90).trim();
const plans = Array.from({ length: 230 }, (_, at) =>
  plan(`${100 + at}`, { planName, custom: { pad: 'x'.repeat(900) } }),
);
await createPlans(plans, headers);
const planBytes = JSON.stringify(plans[0]).length;

/** Starts an API whose pages have room for this many plans. A page gets a twelfth of the budget beyond its first MiB. */
async function startWithRoomFor(count: number) {
  const { url } = await startApi({ ORG_BODIES_BYTES: `${2 ** 20 + 12 * count * planBytes}` });
  return openElastic(headers, url);
}

/** Reads a scroll to its end, and describes its pages. Fails unless they have every plan once. */
async function listPages({ send }, search: object, afterEachPage = async () => {}) {
  const pages = [];
  const read = [];
  let page = await send('POST', '/_search?scroll=1m', search);
  while (page.body.hits.hits.length > 0) {
    const { hits } = page.body.hits;
    read.push(...hits.map(({ _source }) => _source));
    pages.push({ hits: hits.length, warning: page.headers.get('warning') ?? undefined });
    await afterEachPage();
    page = await send('POST', '/_search/scroll', { scroll_id: page.body._scroll_id });
  }
  await send('DELETE', '/_search/scroll', { scroll_id: page.body._scroll_id });
  expect(read).toEqual(plans);
  return pages;
}

const warning = expect.stringContaining('fewer hits than size');

test('a scroll page has as many hits as size asks for', async () => {
  expect(await listPages(openElastic(headers), { size: 1_000 })).toEqual([{ hits: 230 }]);
  expect(await listPages(openElastic(headers), { size: 210 })).toEqual([{ hits: 210 }, { hits: 20 }]);
});

// Hits are read in groups of 200.
test.each([190, 200, 215])(
  'a scroll page with room for only %d plans says that it is shortened',
  async (room) => {
    const pages = await listPages(await startWithRoomFor(room), { size: 1_000 });
    expect(pages).toEqual([{ hits: room, warning }, { hits: 230 - room }]);
  },
);

test('a scroll page is shortened if highlights make it much larger than its plans', async () => {
  const highlight = { fields: { planName: {} }, pre_tags: ['<mark class="found">'], post_tags: ['</mark>'] };
  const search = { size: 1_000, query: { match: { planName: 'a' } }, highlight };
  expect(await listPages(await startWithRoomFor(230), search)).toEqual([
    { hits: 200, warning },
    { hits: 30 },
  ]);
});

test('plans that have changed since a scroll began count by their real size', async () => {
  const changeLastPlans = async () => {
    for (const each of plans.slice(-10)) {
      const options = { body: { ...each, state: 'VT' }, headers: { ...headers, 'if-match': '*' } };
      expect((await call('PUT', `/v1/plans/${each.objectId}`, options)).status).toBe(200);
    }
  };
  const pages = await listPages(openElastic(headers), { size: 115 }, changeLastPlans);
  expect(pages).toEqual([{ hits: 115 }, { hits: 115 }]);
});
