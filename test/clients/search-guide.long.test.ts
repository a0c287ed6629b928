/** Runs the programs of docs/store/search.md with Elasticsearch's own clients. */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { readEnd } from '../support/command.ts';
import { api, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { createPlans } from '../support/searchable.ts';
import { readProgram } from '../tutorial/examples.ts';

const libraries = process.env['SEARCH_CLIENTS'];
if (libraries === undefined)
  throw new Error('This test needs search libraries: run it by ./dev test clients.');

const org = `guide-${unique()}.example`;
const bearer = await token({ org });
const plans = (await Bun.file('examples/two-plans.json').text()).replaceAll('example.com', org);
await createPlans(JSON.parse(plans), { authorization: `Bearer ${bearer}` });

const page = (await Bun.file('docs/store/search.md').text()).replaceAll('http://127.0.0.1:17480', api);

test.each([
  ['js', ['node', '--input-type=module', '--eval']],
  ['python', [join(libraries, 'python/bin/python'), '-c']],
])('the %s program finds its plan', async (language, interpreter) => {
  const child = Bun.spawn([...interpreter, readProgram(page, language).program], {
    env: { PATH: process.env['PATH'], TOKEN: bearer },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  expect(await readEnd(child)).toMatchObject({ code: 0, output: 'Cedar Choice\n' });
});
