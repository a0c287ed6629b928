import { describe, expect, test } from 'bun:test';
import { writeLine } from '../../../src/plan/rates/describe.ts';
import { openFiles } from '../layouts.ts';
import { MemoryStore } from '../store.fixture.ts';
import {
  benchmarkPlans,
  completes,
  makeSilver,
  openMarket,
  openStore,
  reason,
  review,
  toId,
} from './review.fixture.ts';

/** Returns the revision that `openStore` gives a variant of its first plan. */
const toRevision = (variant) => 1e15 + 1 + Number(variant);

async function apply(store, text, rules) {
  const found = await review(store, text, rules);
  for (const { read } of found.writes)
    for (const { objectId, plan, marks } of await read()) store.write(objectId, plan, { reason, marks });
  return found;
}

const read = (store, toValue) =>
  Object.keys(store.plans)
    .sort()
    .map((id) => toValue(store.plans[id]));
const readCopays = (store) => read(store, ({ benefits }) => benefits[0].copay);

/** @param copays by variant */
const toTable = (copays, hasRevisions = false) =>
  [
    'plan,planYear,revision,benefit,code,copay',
    ...Object.entries(copays).map(
      ([variant, copay]) =>
        `${toId(variant)},2026,${hasRevisions ? `r${toRevision(variant)}` : ''},Specialist Visit,specialist,${copay}`,
    ),
  ].join('\n');

describe('variants', () => {
  test.each(['00', '01', '03'])(
    'a copay of %s reaches 00, 01, and 03, in one transaction',
    async (variant) => {
      const store = openStore();
      const { plans, writes } = await apply(store, toTable({ [variant]: 90 }));
      expect(readCopays(store)).toEqual([90, 90, 0, 90, 70, 40, 10]);
      expect(writes.map(({ objectIds }) => objectIds.length)).toEqual([3]);
      expect(plans).toMatchObject([{ findings: [], changes: [{ from: '$80 copay', to: '$90 copay' }] }]);
    },
  );

  test('an edit of Silver 94 changes only its own cost sharing, but the name of all variants', async () => {
    const store = openStore();
    await apply(store, `plan,planYear,planName,deductible,benefit\n${toId('06')},2026,Better,450,`);
    expect(read(store, ({ planCostShares }) => planCostShares.deductible)).toEqual([
      5000, 5000, 0, 5000, 3000, 500, 450,
    ]);
    expect(new Set(read(store, ({ planName }) => planName))).toEqual(new Set(['Better']));
  });

  test('a new service gets the IDs of each variant', async () => {
    const store = openStore();
    await apply(
      store,
      `plan,planYear,benefit,code,covered,copay\n${toId('01')},2026,Massage,massage,yes,$30`,
    );
    const added = store.plans[toId('03')].benefits.find(({ code }) => code === 'massage');
    expect(added).toMatchObject({ objectId: `a:${toId('03')}:2026:massage`, copay: 30 });
  });

  test("an export's edit also stays in the variants that it has reached", async () => {
    const store = openStore();
    await apply(store, toTable({ '01': 90 }, true));
    expect(await apply(store, toTable({ '03': 85 }))).toMatchObject({ writes: [] });
    expect(readCopays(store).slice(0, 4)).toEqual([90, 90, 0, 90]);
  });

  test('a workbook with one edited row can be imported again, edited again, and changed back', async () => {
    const store = openStore();
    const edit = (copay) => apply(store, toTable({ '00': 80, '01': copay, '03': 80 }, true));
    await edit(90);
    expect(await edit(90)).toMatchObject({ writes: [], plans: [], matching: 1 });
    await edit(95);
    expect(readCopays(store).slice(0, 4)).toEqual([95, 95, 0, 95]);
    await edit(80);
    expect(readCopays(store).slice(0, 4)).toEqual([80, 80, 0, 80]);
  });

  test.each([
    ['without revisions', { '00': 80, '01': 90, '03': 80 }, false],
    ['with two edits', { '00': 85, '01': 90, '03': 85 }, true],
  ])('rows that disagree %s are stored as they are, with a finding', async (_, copays, hasRevisions) => {
    const store = openStore();
    const { plans } = await apply(store, toTable(copays, hasRevisions));
    expect(readCopays(store).slice(0, 4)).toEqual([copays['00'], 90, 0, copays['03']]);
    expect(plans[0].findings).toMatchObject([{ code: 'variants-differ', severity: 'illegal' }]);
  });

  test("a change that is passed on does not replace a variant's edit", async () => {
    const store = openStore();
    store.edit(toId('03'), (plan) => Object.assign(plan.benefits[0], { copay: 85, text: '$85' }), {
      actor: 'bob',
    });
    const rows = [
      'plan,planYear,planName,benefit,code,copay',
      `${toId('03')},2026,Silver 1,Specialist Visit,specialist,80`,
    ];
    const ofFirst = `plan,planYear,issuer,benefit\n${toId('01')},2026,Other,`;
    const files = await openFiles([new File([rows.join('\n')], 'a.csv'), new File([ofFirst], 'b.csv')]);
    await apply(store, files);
    expect(store.plans[toId('03')]).toMatchObject({
      issuer: 'Other',
      benefits: expect.arrayContaining([expect.objectContaining({ copay: 85 })]),
    });
  });

  test("if one variant cannot be imported, none of the plan's variants is", async () => {
    const store = openStore();
    store.edit(toId('03'), (plan) => Object.assign(plan.benefits[0], { copay: 85, text: '$85' }), {
      actor: 'bob',
    });
    const { plans, writes } = await review(store, toTable({ '01': 90, '03': 90 }, true));
    expect(writes).toEqual([]);
    expect(plans[0].notes.map(({ text }) => text)).toEqual([
      'not imported, because a plan’s variants change together or not at all',
      expect.stringMatching(/stays \$85 copay: it was changed after the export by bob/),
    ]);
  });
});

test('the checks compare a variant with those that the file lacks', async () => {
  const { plans } = await review(
    openStore(),
    `plan,planYear,outOfPocketLimit,benefit\n${toId('06')},2026,86000,`,
  );
  expect(plans[0].findings.map(({ code }) => code)).toContain('cost-rises');
});

test('rates that change by one percentage are one line for all variants', async () => {
  const store = openStore();
  const plan = { ...makeSilver(1, 440)[1], planName: 'Dearer' };
  const { plans } = await review(store, JSON.stringify(plan));
  expect(plans[0].changes.map((line) => [writeLine(line), line.objectIds.length])).toEqual([
    ['Name: Silver 1 → Dearer', 7],
    ['Rating area 1, all rates (+10%): $400 → $440', 7],
  ]);
});

test('an unedited workbook does not match a plan that has changed since', async () => {
  const store = openStore();
  store.edit(toId('01'), (plan) => Object.assign(plan, { planName: 'Wrong' }), { actor: 'bob' });
  const table = `plan,planYear,revision,planName,benefit\n${toId('01')},2026,r${toRevision('01')},Silver 1,Specialist Visit`;
  expect(await review(store, table, { overwrites: true })).toMatchObject({
    writes: [],
    matching: 0,
    plans: [
      {
        notes: [
          {
            text: 'Name stays Wrong: it was changed after the export by bob, and the file still says Silver 1',
          },
        ],
      },
    ],
  });
});

describe('edits of one’s own since the export', () => {
  const raiseByHand = (store) => {
    for (const variant of ['00', '01', '03'])
      store.edit(toId(variant), (plan) => Object.assign(plan.benefits[0], { copay: 90, text: '$90' }));
  };
  const exported = makeSilver(1)[1];

  test.each([
    ['a table', toTable({ '01': 80 }, true)],
    ['JSON', JSON.stringify({ revision: toRevision('01'), plan: exported })],
    ['JSON without revisions', JSON.stringify(exported)],
  ])('%s reverts them only on request', async (_, text) => {
    const store = openStore();
    raiseByHand(store);
    expect(await review(store, text)).toMatchObject({
      writes: [],
      plans: [{ notes: [{ remedy: 'overwrite' }] }],
    });
    await apply(store, text, { overwrites: true });
    expect(readCopays(store).slice(0, 4)).toEqual([80, 80, 0, 80]);
  });

  test("stay in all variants, which still get the file's other changes", async () => {
    const store = openStore();
    raiseByHand(store);
    const row = (variant, name, copay) =>
      `${toId(variant)},2026,r${toRevision(variant)},${name},Specialist Visit,specialist,${copay}`;
    const header = 'plan,planYear,revision,planName,benefit,code,copay';
    await apply(store, [header, row('00', 'Silver 1', 80), row('01', 'Better', 95)].join('\n'));
    expect(readCopays(store).slice(0, 4)).toEqual([90, 90, 0, 90]);
    expect(new Set(read(store, ({ planName }) => planName))).toEqual(new Set(['Better']));
  });
});

describe('JSON', () => {
  test('a plan is stored exactly, and its variants follow', async () => {
    const store = openStore();
    const plan = structuredClone(store.plans[toId('01')]);
    plan.planCostShares.deductible = 4000;
    await apply(store, JSON.stringify({ revision: toRevision('01'), plan }, null, 2));
    expect(store.plans[toId('01')]).toEqual(plan);
    expect(store.plans[toId('00')].planCostShares.deductible).toBe(4000);
  });

  test('text that is neither JSON nor a table is refused', async () => {
    await expect(review(openStore(), 'Dear team\nhello')).rejects.toThrow('is neither a table nor JSON');
  });

  test('a brief plan is completed from the stored one, so an equal one is not written', async () => {
    const supplied = ['_org', 'objectId', 'objectType', 'creationDate'];
    const toBrief = (plan) => ({
      ...JSON.parse(JSON.stringify(plan, (name, value) => (supplied.includes(name) ? undefined : value))),
      objectId: plan.objectId,
    });
    const [stored, added] = [{ ...makeSilver(1)[1], creationDate: '2020-02-02' }, makeSilver(2)[1]];
    const { writes } = await review(openStore([stored]), JSON.stringify([stored, added].map(toBrief)));
    expect(writes.map(({ objectIds }) => objectIds)).toEqual([[added.objectId]]);
  });

  test('what cannot be used is reported, and the other plans are imported', async () => {
    const line = JSON.stringify(makeSilver(2)[1]);
    const { gaps, writes } = await review(
      openStore(),
      [line, '{"a":}', '{}', line, '{"token":"1"}'].join('\n'),
    );
    expect(writes).toHaveLength(1);
    expect(gaps).toEqual([
      'Line 2 of plans.txt was skipped. It is not valid JSON: at line 2, column 6, expected a value.',
      'Line 3 of plans.txt was skipped. It has no objectId.',
      'plans.txt is an incomplete export. Export it again.',
    ]);
  });
});

describe('markets', () => {
  test('a year is declared complete with the stored plans and those of the file', async () => {
    const file = JSON.stringify(makeSilver(2, 500));
    for (const found of [
      await review(openStore(), file, { completes }),
      await review(openMarket(), undefined, { completes }),
    ]) {
      expect(found.declarations).toMatchObject([{ body: { benchmarkPlans } }]);
    }
  });

  test.each([
    ['it has no silver plan on the exchange', new MemoryStore(), undefined],
    ['a part of the file cannot be imported', openStore(), '{}'],
    [
      'a part of the file cannot be imported',
      openStore(),
      `plan,planYear,deductible,benefit\n${toId('01', 2)},2026,#N/A,`,
    ],
  ])('a year is not declared if %s', async (reason, store, text) => {
    const { declarations, gaps } = await review(store, text, { completes });
    expect(declarations).toEqual([]);
    expect(gaps.at(-1)).toBe(`TX 2026 cannot be declared complete, because ${reason}.`);
  });

  test.each([
    ['agrees', 0],
    ['unchecked', 1],
  ])('an edit of a market whose source says %s clears %d sources', async (landscape, cleared) => {
    const store = openStore();
    store.markets['TX 2026'] = { sources: [{ source: { publisher: 'CMS', landscape } }] };
    expect((await review(store, toTable({ '01': 90 }))).withdrawals).toHaveLength(cleared);
  });
});

describe('custom fields', () => {
  const addCustom = (plan, custom) => ({
    ...plan,
    custom,
    benefits: plan.benefits.map((benefit) => ({ ...benefit, custom })),
  });
  const numbered = () => makeSilver(1).map((plan, number) => addCustom(plan, { number }));

  test('stay in their variants while a price is passed on', async () => {
    const store = openStore(numbered());
    await apply(store, toTable({ '01': 90 }));
    expect(readCopays(store).slice(0, 4)).toEqual([90, 90, 0, 90]);
    expect(read(store, ({ custom }) => custom.number)).toEqual([0, 1, 2, 3, 4, 5, 6]);
    expect(read(store, ({ benefits }) => benefits[0].custom.number)).toEqual([0, 1, 2, 3, 4, 5, 6]);
  });

  test('are not passed on, and are described without dollar signs', async () => {
    const store = openStore();
    const { plans } = await apply(store, JSON.stringify(addCustom(makeSilver(1)[1], { copay: 5 })));
    expect(plans[0].writes).toBe(1);
    expect(plans[0].changes.map(writeLine)).toContain('Specialist Visit, custom field copay: 5');
  });

  test('go with a removed benefit in each variant that follows, and the review says so', async () => {
    const [, plan] = numbered();
    const { plans } = await review(
      openStore(numbered()),
      JSON.stringify({ ...plan, benefits: plan.benefits.slice(1) }),
    );
    const objectIds = ['00', '01', '03'].map((variant) => `a:${toId(variant)}:2026`);
    expect(plans[0].remarks).toEqual([{ text: 'loses 1 custom field', objectIds }]);
  });
});
