/** What the quotes of a release's `imports/files` must say, from its store, its backup or its published folder. */
import { expect } from 'bun:test';
import type { DrugNames, Quote } from '../../../src/plan/types.ts';
import { importOrg } from '../../../test/upgrade/imports.ts';
import { findFor, type Release } from '../../../test/upgrade/releases.ts';

type Ask = (request: object) => Promise<Quote>;

export const toId = (plan: string, year: number) => `${importOrg}:77701TX00100${plan}-01:${year}`;

const household = { planYear: 2026, zipCode: '77004', income: 40_000, people: [{ age: 40 }] };

async function expectDeclarations(ask: Ask): Promise<void> {
  // The benchmark is 98% of $550, the premium of the second-lowest silver plan.
  const listed = await ask(household);
  expect(listed.subsidy).toMatchObject({ benchmark: 539, credit: 253 });

  // The county is only assumed for a ZIP code that the table lacks.
  const toCodes = ({ assumptions }: Quote) => assumptions.map(({ code }) => code);
  expect(toCodes(listed)).not.toContain('main-county');
  expect(toCodes(await ask({ ...household, zipCode: '77005' }))).toContain('main-county');

  // Only the crosswalk leads from last year's plan 09 to plan 03.
  const { renewal } = await ask({ ...household, currentPlan: toId('09', 2025) });
  expect(renewal).toMatchObject({ status: 'other-plan', objectId: toId('03', 2026) });
}

/** Returns how two plans cover a brand, its generic, a drug that plan 01 excludes, and a retired one. */
async function askForDrugs(ask: Ask, names: DrugNames) {
  expect(names.items.map(({ name }) => name).toSorted()).toEqual(
    ['LIPREX', 'Oldamine', 'Velostatin'].map((name) => `${name} (Oral Pill)`),
  );
  const drugs = ['7318', '7310', '7305', '7400'].map((rxcui) => ({ rxcui }));
  const { items } = await ask({ ...household, people: [{ age: 40, drugs }] });
  return ['01', '03'].map((plan) => items.find(({ objectId }) => objectId === toId(plan, 2026)));
}

const generic = { tier: 'GENERIC', needsStepTherapy: false, hasQuantityLimit: true };
const brand = {
  coverage: 'listed',
  tier: 'SPECIALTY-DRUGS',
  needsPriorAuthorization: true,
  needsStepTherapy: true,
};

async function expectDrugs(ask: Ask, names: DrugNames): Promise<void> {
  const [first, third] = await askForDrugs(ask, names);
  expect(first).toMatchObject({
    drugListDate: '2026-12-26',
    drugs: [
      { name: 'LIPREX (Oral Pill) 20 mg Tab', coverage: 'generic-listed', ...generic },
      { coverage: 'listed', ...generic },
      { coverage: 'unknown' },
      { coverage: 'unknown' },
    ],
  });
  expect(third?.drugs).toMatchObject([
    brand,
    { coverage: 'listed', listedAs: 'LIPREX' },
    { coverage: 'not-listed' },
    { coverage: 'unknown' },
  ]);
}

/** Since 64e42169, lists this short are stored as partial, so a drug that they lack is unknown. */
async function expectPartialDrugs(ask: Ask, names: DrugNames): Promise<void> {
  const [first, third] = await askForDrugs(ask, names);
  const unknown = { coverage: 'unknown' };
  expect(first?.drugs).toMatchObject([unknown, { coverage: 'listed', ...generic }, unknown, unknown]);
  expect(third?.drugs).toMatchObject([brand, { coverage: 'listed', listedAs: 'LIPREX' }, unknown, unknown]);
}

async function expectSource(ask: Ask): Promise<void> {
  expect((await ask(household)).source).toEqual({
    publisher: 'CMS',
    date: '2025-10-15',
    landscape: 'agrees',
  });
}

/** What a release and the later ones store besides plans. */
const checks = {
  c89f9deb: [expectDeclarations],
  '06dd27fa': [expectDeclarations, expectDrugs],
  '64e42169': [expectDeclarations, expectPartialDrugs, expectSource],
};

/** Needs last year's plan of `toFormerPlan`. */
export async function expectImported(release: Release, ask: Ask, names: DrugNames): Promise<void> {
  for (const check of findFor(release.commit, checks)) await check(ask, names);
}
