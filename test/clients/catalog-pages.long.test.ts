/** Each program in catalog-pages/ prints the second page of a catalog with a text, facets, and a sort. */

import { expect, test } from 'bun:test';
import { cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { makeRandom } from '../../workshop/chaos/random.ts';
import { facets, makeShopper, searched } from '../plan-search/shop-page.ts';
import { openCatalog } from '../search/plain-index.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { startTestBrowser } from '../support/browser.ts';
import { api, elasticsearch } from '../support/planbase.ts';
import { createKey } from '../support/search-keys.ts';

const libraries = process.env['SEARCH_CLIENTS'];
if (libraries === undefined)
  throw new Error('This test needs search libraries: run it by ./dev test clients.');

const { headers, index } = await openCatalog(1, 60);
const planbase = { BASE: `${api}/v1/elastic`, INDEX: 'plans', TOKEN: headers.authorization.split(' ')[1] };
const plainIndex = { BASE: elasticsearch, INDEX: index, TOKEN: '' };

const allHits = (await (await fetch(`${planbase.BASE}/plans/_search?size=60`, { headers })).json()).hits.hits;
const ownFields = new Set(allHits.flatMap(({ _source }) => Object.keys(_source)));
const fields = [...ownFields, 'benefits.custom', 'linkedPlanServices.custom'];
const key = await createKey(headers, { plans: { match_all: {} }, fields });
const withKey = { ...planbase, TOKEN: '', KEY: key.secret };

async function run(program, settings, input = {}) {
  const interpreter = program.endsWith('.py') ? join(libraries, 'python/bin/python') : 'node';
  const child = Bun.spawn([interpreter, join(import.meta.dir, 'catalog-pages', program)], {
    env: {
      PATH: process.env['PATH'],
      NODE_PATH: join(libraries, 'node_modules'),
      STATE_FIELD: 'state',
      ...settings,
    },
    stdin: Buffer.from(JSON.stringify(input)),
    stderr: 'pipe',
  });
  const [output, errors, status] = await Promise.all([
    child.stdout.text(),
    child.stderr.text(),
    child.exited,
  ]);
  return { output, errors, status };
}

async function showPage(program, settings, input?) {
  const { output, errors, status } = await run(program, settings, input);
  expect(status, errors).toBe(0);
  return JSON.parse(output);
}

test.each(['javascript.cjs', 'python.py', 'searchkit.cjs', 'search-ui.cjs'])(
  '%s shows the same page as with a plain index',
  async (program) => {
    const expected = await showPage(program, plainIndex);
    expect(expected.hits).toHaveLength(3);
    expect(await showPage(program, planbase)).toEqual(expected);
    expect(await showPage(program, withKey)).toEqual(expected);
  },
);

test.each(['javascript.cjs', 'python.py'])(
  '%s takes a search key as a pair of ID and secret',
  async (program) => {
    expect(await showPage(program, { ...withKey, KEY_ID: key.id })).toEqual(
      await showPage(program, planbase),
    );
  },
);

/** Serves a program as the script of a page, which shows what the program prints. Returns the page's URL. */
async function servePage(program, settings): Promise<string> {
  const folder = makeFolder();
  cpSync(join(import.meta.dir, 'catalog-pages', program), join(folder, program));
  symlinkSync(join(libraries, 'node_modules'), join(folder, 'node_modules'));
  const script = await Bun.$`${process.execPath} build --target=browser ${program}`.cwd(folder).text();
  const env = JSON.stringify({ STATE_FIELD: 'state', ...settings });
  const html = `<!doctype html><output></output>
    <script>process = { env: ${env}, stdout: { write: (text) => document.querySelector('output').append(text) } }</script>
    <script type="module" src="program.js"></script>`;
  const server = Bun.serve({
    hostname: '127.0.0.1',
    port: 0,
    routes: {
      '/': new Response(html, { headers: { 'content-type': 'text/html' } }),
      '/program.js': new Response(script, { headers: { 'content-type': 'text/javascript' } }),
    },
  });
  atEnd(() => server.stop(true));
  return server.url.href;
}

test.each(['searchkit.cjs', 'search-ui.cjs'])(
  '%s shows that page in a browser, from another origin, with a search key',
  async (program) => {
    const browser = await startTestBrowser(join(makeFolder(), 'browser'));
    atEnd(() => browser.close());
    const page = await browser.context.newPage();
    await page.goto(await servePage(program, withKey));
    const shown = await page.locator('output:not(:empty)').textContent();
    expect(JSON.parse(shown)).toEqual(await showPage(program, planbase));
  },
);

// Search UI shows the text of no error.
test.each(['javascript.cjs', 'python.py', 'searchkit.cjs'])(
  '%s shows the remedy for a mistyped field',
  async (program) => {
    const { errors } = await run(program, { ...planbase, STATE_FIELD: 'stat' });
    expect(errors).toContain('did you mean state');
  },
);

test('none of 500 shoppers is refused, and three words keep their typos', async () => {
  const random = makeRandom(1);
  const shoppers = Array.from({ length: 500 }, () => makeShopper(random));
  const answers = await showPage('shoppers.cjs', planbase, { searched, facets, shoppers });
  expect(answers).toHaveLength(500);
  const played = shoppers.map(({ text, keepsTypos }, at) => ({ text, keepsTypos, ...answers[at] }));
  expect(played.filter(({ error }) => error !== undefined)).toEqual([]);
  expect(played.filter(({ keepsTypos, warning }) => keepsTypos && warning.includes('without typos'))).toEqual(
    [],
  );
}, 1_200_000);
