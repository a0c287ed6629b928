/** Follows the pages about sites, brokers and the insurance rules, which need no running Planbase. */

import { expect, test } from 'bun:test';
import { existsSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { JSONC } from 'bun';
import { toMoney } from '../../../src/plan/care/cost-sharing.ts';
import { makeFolder } from '../../../test/support/at-end.ts';
import { freePort } from '../../../test/support/redis.ts';
import { until } from '../../../test/support/until.ts';
import { toDayVariables } from '../../../test/support/usual-day.ts';
import type { Example } from '../../../test/tutorial/examples.ts';
import {
  expectNoStaleEdit,
  expectShownOutput,
  hasEditedCommands,
  listExamples,
} from '../../../test/tutorial/follow.ts';
import { type Edit, listPages, type Page } from '../../../test/tutorial/pages.ts';
import { openMarkets } from '../../published/open-markets.ts';
import { startCms } from './cms-site.ts';

const cms = await startCms();
for (const year of [2026, 2027]) cms.serve(year, { TX: { 11111: 400, 22222: 450 } });

/** The pages are written for the open enrollment of 2027. */
const env = {
  ...process.env,
  ...toDayVariables('2026-11-15'),
};

/** A folder that stands in for a checkout. Its `./dev` downloads from the stand-in for CMS, and serves on a free port. */
function makeCheckout() {
  const [folder, port] = [makeFolder(), freePort()];
  const dev = `#!/bin/sh
case "$*" in
  fetch* | update*) set -- "$@" --base-url '${cms.server.url}/{year}' --folder downloads ;;
  *--serve*) set -- "$@" --port ${port} ;;
esac
exec '${resolve('dev')}' "$@"
`;
  writeFileSync(join(folder, 'dev'), dev, { mode: 0o755 });
  symlinkSync(resolve('examples'), join(folder, 'examples'));
  return { folder, port };
}

/** Runs commands whose last one serves a folder until Ctrl-C, and returns its page, or '' if they end instead. */
async function readServed(folder: string, port: number, { commands }: Example): Promise<string> {
  const script = commands.replace(/^.*--serve/m, 'exec $&');
  const server = Bun.spawn(['bash', '-ec', script], { cwd: folder, env, stdout: 'ignore' });
  try {
    let page = '';
    await until('the site is served', 60_000, async () => {
      if (server.exitCode !== null) return true;
      page = await (await fetch(`http://127.0.0.1:${port}/`)).text();
      return true;
    });
    return page;
  } finally {
    server.kill('SIGINT');
    await server.exited;
  }
}

/** Runs each `sh` block of a page in a new checkout. Returns that, and the start page of the site that it has served. */
async function follow(page: Page) {
  const { folder, port } = makeCheckout();
  const needed: Edit[] = [];
  let served = '';
  for (const example of listExamples(page)) {
    if (!example.commands.includes('--serve')) {
      needed.push(...(await expectShownOutput([example], env, folder)));
      continue;
    }
    if (hasEditedCommands(example) && (await readServed(folder, port, example.original)) === '')
      needed.push(...example.edits);
    served = await readServed(folder, port, example);
    expect(served, example.commands).not.toBe('');
  }
  expectNoStaleEdit(page, needed);
  return { folder, served };
}

async function listMarkets(folder: string): Promise<string[]> {
  const { items } = await (await openMarkets(join(folder, 'site'))).list();
  return items.map(({ state, planYear }) => `${state} ${planYear}`);
}

test.each(listPages('quotes/docs/site/tutorial.md'))(
  "%s serves a site under the agency's name, and cleans up",
  async (_, page) => {
    const { folder, served } = await follow(page);
    expect(served).toContain('Bayou Health Help');
    expect(readdirSync(folder).sort()).toEqual(['dev', 'examples']);
  },
);

test.each(listPages('quotes/docs/site/publish.md'))('%s fetches two years', async (_, page) => {
  const { folder } = await follow(page);
  expect((await listMarkets(folder)).sort()).toEqual(['TX 2026', 'TX 2027']);
});

test.each(listPages('quotes/docs/site/update.md'))('%s keeps the fetched year', async (_, page) => {
  const { folder } = await follow(page);
  expect(await listMarkets(folder)).toContain('TX 2027');
});

test.each(listPages('quotes/docs/site/finder.md'))("%s configures the agency's link", async (_, page) => {
  const { served } = await follow(page);
  expect(served).toContain('https://bayou.example/enroll');
});

for (const [path, file] of [
  ['quotes/docs/brokers/renew.md', 'renewals.xlsx'],
  ['quotes/docs/brokers/employers.md', 'ichra.xlsx'],
  ['quotes/docs/site/quote-api.md', 'household.json'],
]) {
  test.each(listPages(path))(`%s prints what it shows, and writes ${file}`, async (_, page) => {
    const { folder } = await follow(page);
    expect(existsSync(join(folder, file))).toBe(true);
  });
}

test.each(listPages('quotes/README.md'))('%s prints the quote that it shows', async (_, page) => {
  expect(listExamples(page)).toHaveLength(1);
  await follow(page);
});

const { folder } = makeCheckout();
await expectShownOutput([{ commands: './dev publish site --examples\n', output: '…' }], env, folder);
const markets = await openMarkets(join(folder, 'site'));
const plansPage = await Bun.file('quotes/docs/rules/plans.md').text();
const annotated = JSONC.parse(/^```jsonc\n(.*?)^```/ms.exec(plansPage)?.[1] ?? '');
const stored = await markets.plan(annotated.objectId);

test('the annotated plan is valid, and a part of an example plan', async () => {
  writeFileSync(join(folder, 'plan.json'), JSON.stringify(annotated));
  const publish = { commands: './dev publish annotated plan.json\n', output: '…TX 2027: 1 plan variant…' };
  await expectShownOutput([publish], env, folder);
  const codes = annotated.benefits.map(({ code }) => code);
  const benefits = codes.map((code) => stored.benefits.find((benefit) => benefit.code === code));
  const [{ counties }] = annotated.premiums;
  expect(stored.premiums[0].counties).toEqual(expect.arrayContaining(counties));
  expect({ ...stored, benefits, premiums: [{ ...stored.premiums[0], counties }] }).toMatchObject(annotated);
});

/** Returns the last cell of each row of the table whose header begins with this cell. */
function readLastColumn(page: string, header: string): string[] {
  const table = page.split('\n\n').find((paragraph) => paragraph.startsWith(`| ${header} |`)) ?? '';
  const rows = table.split('\n').slice(2);
  return rows.map((row) => row.split('|').at(-2)?.trim() ?? '');
}

test('the steps from ZIP code to tax credit have the figures of a quote', async () => {
  const body = { zipCode: '77004', income: 38_000, people: [{ age: 34 }, { age: 8 }, { age: 5 }] };
  const { county, countyName, people, subsidy, items } = await markets.quote(body);
  const item = items.find(({ objectId }) => objectId === annotated.objectId);
  const rates = stored.premiums.find(({ counties }) => counties.includes(county));
  const benchmark = await markets.plan(subsidy.benchmarkPlan);
  const benchmarkPremium = items.find(({ planName }) => planName === benchmark.planName).premium;
  expect(people.map(({ isQuoted }) => isQuoted)).toEqual([true, false, false]);
  expect(readLastColumn(await Bun.file('quotes/docs/rules/tax-credit.md').text(), 'Step')).toEqual([
    `${countyName} (${county})`,
    `Rating area ${rates.ratingArea}`,
    `${subsidy.povertyPercent}% of ${toMoney(subsidy.povertyLine)}`,
    'Both children are left out',
    toMoney(item.premium),
    `${subsidy.applicablePercentage}%`,
    toMoney(subsidy.monthlyContribution),
    `${benchmark.planName}: ${toMoney(benchmarkPremium)} × ${benchmark.ehbShare} = ${toMoney(subsidy.benchmark)}`,
    toMoney(subsidy.credit),
    toMoney(item.netPremium),
    item.variantLabel,
  ]);
});
