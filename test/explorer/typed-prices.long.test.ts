/** The editor stores what was typed, and names who else has changed it. The tests share the plans of one import. */
import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { showPrice } from '../../web/admin/sheet/price-cell.ts';
import { storedPrices, typedPrices } from '../../web/admin/sheet/typed-prices.fixture.ts';
import { expectGoodView } from '../support/good-view.ts';
import { hasQuotes } from '../support/has-quotes.ts';
import { seed } from '../support/seed.ts';
import { openDesk, press } from './editor-desk.ts';

const { org, page, open, sendAs, importCompanySheet } = await openDesk();
const toPath = (code) => `/v1/plans/${org}:${code}:2027`;
const read = (code) => sendAs('alice', 'GET', toPath(code));
const findSpecialist = (plan) => plan.benefits.find(({ code }) => code === 'specialist');
const cell = page.getByRole('textbox', { name: 'Specialist visit', exact: true });
const bar = page.getByRole('region', { name: 'Save' });
const openPlan = (code) => open(`view=sheet&plan=${org}:${code}:2027`);

async function save() {
  await press(page, /^Save/);
  await bar.getByText('Saved.').waitFor();
}

function withPrice(plan, price) {
  const benefits = plan.benefits.map((benefit) => {
    const { copay, coinsurance, per, deductibleApplies, text, ...others } = benefit;
    return benefit.code === 'specialist' ? { ...others, ...price } : benefit;
  });
  return { ...plan, benefits };
}

const replace = (subject, code, plan) => sendAs(subject, 'PUT', toPath(code), plan, { 'if-match': '*' });
const setPrice = async (subject, code, price) => replace(subject, code, withPrice(await read(code), price));

test('a new amount leaves an unknown deductible term unknown, until it is chosen or typed', async () => {
  await importCompanySheet();
  const before = await read('A1');
  await openPlan('A1');
  await cell.fill('$55');
  await page
    .getByText(`Deductible not stated${hasQuotes ? ', so quotes cannot use this price' : ''}.`)
    .waitFor();
  await expectGoodView(page);
  await save();
  expect(await read('A1')).toEqual(withPrice(before, { copay: 55, text: '$55 copay' }));

  await cell.fill('$55 no deductible');
  await save();
  expect(findSpecialist(await read('A1')).deductibleApplies).toBe('no');
  const history = page.getByRole('region', { name: 'Who changed what' });
  await history.getByText('Specialist visit: $55 → $55, no deductible').waitFor();

  await press(page, /^Applies ?: Primary care visit/);
  await save();
  expect((await read('A1')).benefits.find(({ code }) => code === 'primary-care')).toMatchObject({
    copay: 10,
    deductibleApplies: 'first',
  });
  expect(await page.getByText('Deductible not stated').count()).toBe(0);
});

test('0.2 as a copay raises a question, and cannot be saved', async () => {
  await cell.fill('0.2');
  await page.getByText('would be a copay of $0.20, but may mean 20% coinsurance').waitFor();
  expect(await page.getByRole('button', { name: /^Save/ }).isDisabled()).toBe(true);
  await press(page, 'Discard');
});

test('after a save and a reload, a cell shows the typed amount with the typed or kept terms', async () => {
  const staysAsTyped = fc.asyncProperty(storedPrices, typedPrices, async (stored, typed) => {
    const expected = typed.over(stored);
    fc.pre(showPrice(expected) !== showPrice(stored));
    await setPrice('alice', 'A1', stored);
    const before = await read('A1');
    await page.reload();
    await cell.fill(typed.text);
    await save();
    await page.reload();
    expect(await cell.inputValue()).toBe(showPrice(expected));
    expect(await read('A1')).toEqual(withPrice(before, { ...expected, text: expect.any(String) }));
  });
  await fc.assert(staysAsTyped, { seed, numRuns: 6, endOnFailure: true });
}, 180_000);

test('a conflict in the editor names both prices, and who changed that one', async () => {
  await openPlan('C3');
  await cell.fill('$85');
  await setPrice('bob', 'C3', { copay: 90 });
  await replace('carol', 'C3', { ...(await read('C3')), planName: 'Cedar Plus' });
  await bar
    .getByText('bob changed Specialist visit from $80 to $90 while you were editing. Yours is $85.')
    .waitFor();
  await press(page, 'Keep theirs');
});

test('the undo of an import names a later price in words, with its author, and no tax credits', async () => {
  await setPrice('bob', 'B2', { copay: 70 });
  await open('view=activity');
  const row = page.locator('details.event', { hasText: 'plans.csv' });
  await row.locator('summary').click();
  await press(page, 'Undo this import');
  await row.getByText(/bob has since changed Specialist visit from \$63 copay to \$70 copay\./i).waitFor();
  expect(await row.innerText()).not.toMatch(/tax credit|[{}]/i);
});

test('Activity finds a person in any case, and keeps its filters after Back', async () => {
  await open('view=activity');
  await page.getByLabel('Person').fill('Bob');
  await press(page, 'Filter');
  const expectOnlyBob = async () => {
    await page.locator('.activity[aria-busy=false] .who').first().waitFor();
    expect(await page.locator('.event .who').allInnerTexts()).toEqual(['bob', 'bob']);
    expect(await page.getByLabel('Person').inputValue()).toBe('Bob');
  };
  await page.getByRole('button', { name: 'Clear filters' }).waitFor();
  await expectOnlyBob();
  await page.locator('details.event summary').first().click();
  await page.getByRole('link', { name: 'Birch' }).click();
  await cell.waitFor();
  await page.goBack();
  await expectOnlyBob();
});
