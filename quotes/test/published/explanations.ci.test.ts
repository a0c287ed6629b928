/** What the plan finder asks, keeps, and explains where a shopper would otherwise go wrong. */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { atEnd, makeFolder } from '../../../test/support/at-end.ts';
import { openPage } from './open-page.ts';
import { bayouSilver, startShopper } from './shopper.ts';
import { makePlan, org, planbase, publish } from './support.ts';

const folder = makeFolder();
expect(await planbase(folder, ['publish', 'site', '--examples'])).toMatchObject({ code: 0 });
const { host, page } = await openPage(join(folder, 'site'));
const { button, link, expectShown, open, addDrug, fillIn, renew } = await startShopper(page, host.url, org);
const main = page.getByRole('main');

const names = ['UnitedHealthcare Silver', 'Silver $0 Deductible', 'Plan 3', 'Plan 4'];
const limits = (outOfPocketLimit) => ({ deductible: 0, outOfPocketLimit });
const plans = names.map((planName, at) =>
  makePlan(at + 1, 400 + 100 * at, { planName, planCostShares: limits(at === 1 ? 4000 : 9000) }),
);
/** A site at the root of its host. It has no drug lists, and its plans have no maximum for a family. */
const bareFolder = makeFolder();
await publish(bareFolder, plans);
const bare = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  async fetch({ url }) {
    const file = Bun.file(join(bareFolder, new URL(url).pathname.replace(/\/$/, '/index.html')));
    return (await file.exists()) ? new Response(file) : new Response('', { status: 404 });
  },
});
atEnd(() => bare.stop(true));

async function openBare(rest: string) {
  await page.goto('about:blank');
  await page.goto(`${bare.url}${rest}`);
}

test('a family that often reaches its maximum is shown the plan that is cheapest over all its years', async () => {
  const people = [42, 40, 12, 9].map((age) => `age=${age}&care=medium`).join('&');
  await open(`zipCode=77004&${people}&income=90000&metalLevel=Bronze`);
  await button('Add my drugs and care').click();
  await addDrug('Eliquis 5 mg');
  await button('See my plans').click();
  await page.locator('.offer.slim', { hasText: 'covered' }).first().waitFor();
  const [first, second] = await page.locator('.offer.slim').allTextContents();
  expect(first).toMatch(/Bayou Lantern Bronze.*Expected \$17,520/);
  expect(second).toMatch(/Paper Armadillo Bronze.*Expected \$18,130/);
});

test('a household of only children is asked about its adults, and again after another child is added', async () => {
  await fillIn([8, 5], '50000');
  await button('See my plans').click();
  await expectShown('How many adults are on the tax return?');
  expect(await page.locator('.offer').count()).toBe(0);
  await button('One adult').click();
  await expectShown(/Household of 3.*probably qualifies for Medicaid or CHIP/);
  await page.locator('.who').click();
  await page.locator('#age-2').fill('2');
  await button('See my plans').click();
  await button('No adult').click();
  await expectShown(/Ages 8, 5,.* 2 · Household of 3/);
});

test('the drugs of two people outlast retyped ages, and keep their names after a reload', async () => {
  await fillIn([42, 40, 12], '90000');
  await page.getByText('Add drugs you take').click();
  for (const [taker, drug] of ['Eliquis', 'lisinopril'].entries()) {
    await page.getByLabel('Who takes it?').selectOption(`${taker + 1}`);
    await addDrug(drug);
  }
  for (const [id, age] of Object.entries({ '#age-1': '41', '#age-2': '13' })) {
    await page.locator(id).fill('');
    await page.locator(id).fill(age);
  }
  await button('Same person? Keep them').first().click();
  await button('Same person? Keep them').click();
  await page.reload();
  await expectShown(/Eliquis.*Person 2, age 41.*Lisinopril.*Person 3, age 13/);
});

test('a renewal after a raise says what doing nothing means', async () => {
  await open(`zipCode=77004&age=40&income=70000&previousIncome=40000&${renew(bayouSilver)}`);
  await expectShown(
    /If you do nothing, the Marketplace may keep paying your old credit.*pay back the excess/,
  );
  expect(await page.locator('.band').innerText()).not.toContain('After you update');
});

test('somebody who keeps their plan is not told to enroll, unless they look at another one', async () => {
  await open(`zipCode=77004&age=40&income=25000&${renew(bayouSilver)}`);
  await link('How to keep it').click();
  await expectShown(/Your plan has renewed for 2027.*Keep paying your premium. Check that your application/);
  expect(await main.innerText()).not.toMatch(/days left|Enroll by|Apply at/);
  await link('See this plan’s details').click();
  await page.getByRole('region', { name: 'How to keep your plan' }).getByText('Plan ID').waitFor();
  await link('← Back to plans').click();
  await page.locator('.renewal .offer h3 a').nth(1).click();
  await expectShown('You have 11 days left.');
});

test('a jump in the expected cost is explained, and the question that overrides it is one tap away', async () => {
  const sentence = 'With 20 or more known visits and fills a year';
  await fillIn([30], '45000');
  await page.getByText('Add drugs you take').click();
  for (const drug of ['lisinopril', 'atorvastatin']) await addDrug(drug);
  await button('See my plans').click();
  await page.locator('.answer').getByText(sentence).waitFor();
  await button('Add my drugs and care').waitFor();
  await button('State last year’s number').click();
  await page.getByRole('dialog').getByLabel('4–19').check();
  await button('See my plans').click();
  await page.locator('.answer').getByText(sentence).waitFor({ state: 'detached' });
});

test('a comparison has the children’s step, also on its one page of paper', async () => {
  const step = /Your children \(8 and 5\) probably qualify for Medicaid or CHIP\.\s+Apply for everyone by/;
  await open('zipCode=77004&age=34&age=8&age=5&income=38000');
  await page.getByRole('link', { name: /^Compare these/ }).click();
  await page.locator('.comparison').filter({ hasText: step }).waitFor();
  await page.emulateMedia({ media: 'print' });
  const [printed, pdf] = [await main.innerText(), await page.pdf({ format: 'Letter' })];
  await page.emulateMedia({ media: 'screen' });
  expect(printed).toMatch(step);
  expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
});

test('in Spanish, links lead to Spanish pages or say that they don’t, and an error has no English', async () => {
  await open('lang=es&zipCode=77004&age=40&view=enroll');
  const dates = page.getByRole('link', { name: /fechas.*CuidadoDeSalud/ });
  expect(await dates.getAttribute('href')).toStartWith('https://www.cuidadodesalud.gov/es/quick-guide/');
  await open('lang=es&zipCode=77004&age=40&income=12000');
  await link('Busque una clínica de bajo costo (en inglés)').waitFor();
  await open(`lang=es&plan=${org}:missing:2027`);
  expect(await page.getByRole('alert').innerText()).toMatch(/^No pudimos [^.]*\(error 404\)\. [^.]*\.[^.]*$/);
  await page.locator('a.back').click();
  await page.locator('#place').waitFor();
});

test('a site opens with two slashes, and without drug lists a typed drug does not hold up the sheet', async () => {
  await openBare('/#county=48201&age=40');
  await button('Add my drugs and care').click();
  await page.getByLabel('Add a drug').fill('Eliquis');
  await page.getByText('We have no drug lists here.').waitFor();
  await button('See my plans').click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
});

test('a plan without a worst case shows its expected cost, and no axis', async () => {
  await openBare('#county=48201&age=40&age=38');
  const card = page.locator('.picks .offer', { hasText: 'Lowest expected cost' });
  expect(await card.innerText()).toMatch(/Expected \$[\d,]+ .*Premiums \$/);
  expect(await page.locator('.answer .axis').count()).toBe(0);
});

test('on a small phone, a plan’s name breaks only between its parts, and its $0 is not bold', async () => {
  await page.setViewportSize({ width: 360, height: 740 });
  await openBare(
    `#county=48201&age=40&view=compare&${plans.map((each) => `plan=${each.objectId}`).join('&')}`,
  );
  await page.locator('.band p', { hasText: 'Deductible' }).waitFor();
  expect(await page.locator('.band p b').allTextContents()).not.toContain('$0');
  const linesOfParts = await page
    .locator('.compare thead a')
    .first()
    .evaluate((name) =>
      [...name.childNodes].flatMap((node) =>
        [...(node.nodeValue ?? '').matchAll(/[A-Z][a-z]+/g)].map(({ 0: part, index }) => {
          const range = new Range();
          range.setStart(node, index);
          range.setEnd(node, index + part.length);
          return range.getClientRects().length;
        }),
      ),
    );
  expect(linesOfParts).toEqual([1, 1, 1]);
});

test('a server’s 503 without a body says what to do, and leaves a way back', async () => {
  const published = await Bun.file(join(bareFolder, 'index.html')).text();
  const body = published.replace('data-published', 'data-public-org');
  await page.route(`${bare.url}`, (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.route('**/v1/**', (route) => route.fulfill({ status: 503 }));
  await openBare(`#county=48201&age=40&view=compare&plan=${plans[0].objectId}`);
  await expectShown('We could not complete the request (error 503). Try again later.');
  await link('← Back to plans').click();
  await page.locator('.who').waitFor();
});
