import { describe, expect, test } from 'bun:test';
import fc from 'fast-check';
import { MemoryStore } from './store.fixture.ts';

const headers = { deductible: 'deductible', price: 'benefit specialist', team: 'custom team (number)' };
const toCsv = (cells) => ({ 'plans.csv': `${Object.keys(cells)}\n${Object.values(cells)}\n` });
const toPartial = (values, more = {}) =>
  toCsv({
    plan: 'A',
    planYear: 2027,
    ...more,
    ...Object.fromEntries(Object.entries(values).map(([name, value]) => [headers[name] ?? name, value])),
  });
const toSheet = (values) => toPartial({ deductible: 900, ...values }, { planType: 'PPO' });

const read = ({ plans: { A } }) =>
  A && { deductible: A.planCostShares.deductible, price: A.benefits[0]?.copay, team: A.custom?.team };
const setters = {
  deductible: (plan, deductible) => Object.assign(plan.planCostShares, { deductible }),
  price: (plan, copay) => Object.assign(plan.benefits[0], { copay, text: `$${copay} copay` }),
  team: (plan, team) => Object.assign(plan, { custom: { ...plan.custom, team } }),
};
const edit = (store, name, value, actor = 'bob') =>
  store.edit('A', (plan) => setters[name](plan, value), { actor });
const remove = (store) => store.write(store.plans.A.objectId, undefined, { actor: 'bob' });

async function run(store, files, options = {}) {
  const decisions = [];
  await store.import(files, { isConfirmed: true, ...options, onDecision: (each) => decisions.push(each) });
  const [{ kind, notes, overwritten = [], held, sheets }] = decisions;
  const [said, replaced] = [notes, overwritten].map((list) => list.map(({ text }) => text));
  return { kind, said, replaced, held, sheets };
}
const sync = (store, values, options?) => run(store, toSheet(values), { source: 'catalog', ...options });

describe('a sync', () => {
  test('removes the values of a dropped or corrected column, and then rests', async () => {
    const store = new MemoryStore();
    await sync(store, { price: 63, team: 1, 'attribute owner': 'Kim' });
    const corrected = { 'benefit urgent-care': 63, 'custom owner (text)': 'Kim' };
    expect(await sync(store, corrected)).toMatchObject({ kind: 'changed', said: [] });
    const fresh = new MemoryStore();
    await sync(fresh, corrected);
    expect(store.plans).toEqual(fresh.plans);
    expect((await sync(store, corrected)).kind).toBe('unchanged');
  });

  test('keeps an edit in a dropped column, until that is taken back', async () => {
    const store = new MemoryStore();
    await sync(store, { price: 63, team: 1 });
    edit(store, 'price', 70);
    expect((await sync(store, {})).said).toEqual([]);
    expect(read(store)).toEqual({ deductible: 900, price: 70 });
    edit(store, 'price', 63);
    await sync(store, {});
    expect(read(store)).toEqual({ deductible: 900 });
  });

  test("reports a dropped column's benefit to which somebody has added a value", async () => {
    const store = new MemoryStore();
    await sync(store, { price: 63 });
    store.edit('A', (plan) => Object.assign(plan.benefits[0], { notes: 'Referral' }), { actor: 'bob' });
    expect((await sync(store, {})).said).toEqual([
      expect.stringMatching(/edited by bob, and the file removes it/),
    ]);
  });

  test('keeps what was imported before it, until a blank cell removes that', async () => {
    const store = new MemoryStore();
    await run(store, toSheet({ price: 63, team: 1 }), { subject: 'ann' });
    for (const price of [64, 65]) expect((await sync(store, { price })).said).toEqual([]);
    expect(read(store)).toMatchObject({ price: 65, team: 1 });
    expect((await sync(store, { price: 65, team: '' })).said).toEqual([]);
    expect(read(store).team).toBeUndefined();
  });
});

describe('a deletion', () => {
  const kept = { kind: 'kept', said: [expect.stringContaining('deleted by bob')] };

  test.each([true, false])('is an edit (with records: %p)', async (writesRecords) => {
    const store = Object.assign(new MemoryStore(), { writesRecords });
    await run(store, toSheet({}));
    remove(store);
    for (const replaces of [true, false])
      expect(await run(store, toSheet({}), { replaces })).toMatchObject(kept);
    expect(await run(store, toSheet({}), { overwrites: true })).toMatchObject({
      kind: 'new',
      replaced: ['It was deleted by bob'],
    });
  });

  test('is no edit if it undoes an import, or if no file has written the plan', async () => {
    const store = new MemoryStore();
    await run(store, toSheet({}), { changeSet: 'first', reason: 'New prices' });
    const { A } = store.plans;
    store.undo('first', 'bob');
    expect((await run(store, toSheet({}), { maxWrites: 0 })).kind).toBe('new');
    store.write(A.objectId, A, { actor: 'bob' });
    remove(store);
    expect((await run(store, toSheet({}))).kind).toBe('new');
  });

  test('that cannot be looked up stops a sync, but not an import', async () => {
    const store = Object.assign(new MemoryStore(), { isHistoryDown: true });
    expect((await sync(store, {})).said).toEqual([expect.stringContaining('not available')]);
    expect((await run(store, toSheet({}))).kind).toBe('new');
  });
});

describe('an import', () => {
  test.each([true, false])(
    'may change an edit that it has taken over (with records: %p)',
    async (writesRecords) => {
      const store = Object.assign(new MemoryStore(), { writesRecords });
      await run(store, toSheet({ price: 63 }));
      store.writesRecords = true;
      edit(store, 'price', 70);
      for (const kind of ['changed', 'unchanged'])
        expect((await run(store, toSheet({ price: 70 }))).kind).toBe(kind);
      expect(await run(store, toSheet({ price: 75 }))).toMatchObject({ kind: 'changed', said: [] });
    },
  );

  test('names each edit that --overwrite replaces, and shows what a held-up row would change', async () => {
    const store = new MemoryStore();
    await run(store, toSheet({ price: 63, team: 1 }));
    edit(store, 'price', 70);
    edit(store, 'team', 2, 'cy');
    const { kind, held } = await run(store, toSheet({ deductible: 'varies', price: 64, planName: 'Elm' }));
    expect({ kind, held }).toMatchObject({
      kind: 'kept',
      held: { planName: 'Elm', benefits: [{ copay: 70 }] },
    });
    expect((await run(store, toSheet({ price: 63, team: 1 }), { overwrites: true })).replaced.sort()).toEqual(
      ['Custom field team was 2, as edited by cy', 'Specialist visit was $70 copay, as edited by bob'],
    );
  });

  test('records what a variant gets from another', async () => {
    const store = new MemoryStore();
    const toTable = (variants, deductible) => {
      const rows = variants
        .map((each) => `11111TX0000001-${each}`)
        .map((id) => `${id},${id},2027,HMO,${deductible}`);
      return { 'plans.csv': `plan,attribute hiosPlanId,planYear,planType,deductible\n${rows.join('\n')}\n` };
    };
    await store.import(toTable(['00', '01'], 900));
    await store.import(toTable(['01'], 800), { follows: true });
    expect(store.plans['11111TX0000001-00'].planCostShares.deductible).toBe(800);
    expect(await run(store, toTable(['00', '01'], 700))).toMatchObject({ kind: 'changed', said: [] });
  });
});

/** What the manual promises for each value of one plan. */
class Model {
  isDeleted = false;
  /** The stored values; undefined without a plan. */
  values;
  source;
  said = {};
  inherited = {};
  added = {};
  replaced = [];

  /** Returns how many edits a file contradicts, and applies the rest unless that stops a sync. */
  apply({ kind, subject, cells, overwrites }) {
    const isWhole = kind !== 'partial';
    if (this.values === undefined) {
      if (!isWhole || (this.isDeleted && !overwrites)) return 1;
      Object.assign(this, new Model(), { values: { ...cells }, said: { ...cells }, source: kind });
      return 0;
    }
    const isSource = kind === 'sync' || (isWhole && this.source !== 'sync');
    const base = { ...this.inherited, ...this.said, ...(!isSource && this.added) };
    const isOutdated = (name) =>
      kind !== 'sync' &&
      this.replaced
        .filter((each) => each.name === name)
        .some((each) => each.value === cells[name] && each.subject !== subject);
    const differing = Object.keys(cells).filter((name) => cells[name] !== this.values[name]);
    const edits = differing.filter(
      (name) => !overwrites && (this.values[name] !== base[name] || isOutdated(name)),
    );
    if (kind === 'sync' && edits.length > 0) return edits.length;
    if (kind === 'sync') this.#dropColumns(cells);
    for (const [name, value] of Object.entries(cells).filter(([name]) => !edits.includes(name))) {
      if (differing.includes(name) && kind !== 'sync') this.#replace(name, value, subject);
      if (isSource) for (const part of [this.added, this.inherited]) delete part[name];
      if (isSource || differing.includes(name)) (isSource ? this.said : this.added)[name] = value;
      this.values[name] = value;
    }
    return edits.length;
  }

  #dropColumns(cells) {
    if (this.source !== 'sync') Object.assign(this, { inherited: this.said, said: {}, source: 'sync' });
    this.replaced = [];
    for (const name of Object.keys(this.said).filter((name) => !(name in cells)))
      if (this.values[name] === this.said[name])
        for (const part of [this.values, this.said]) delete part[name];
  }

  #replace(name, value, subject) {
    const earlier = this.replaced.filter((each) => each.name === name && each.value !== value).slice(0, 2);
    const others = this.replaced.filter((each) => each.name !== name);
    this.replaced = [{ name, value: this.values[name], subject }, ...earlier, ...others];
  }
}

const amount = fc.constantFrom(10, 20, 30);
const file = fc.record({
  kind: fc.constantFrom('sync', 'import', 'import', 'partial'),
  subject: fc.constantFrom('ann', 'cy'),
  cells: fc.record(
    { deductible: amount, price: amount, team: amount },
    { requiredKeys: ['deductible'], noNullPrototype: true },
  ),
  overwrites: fc.constantFrom(false, false, false, true),
  next: fc.constantFrom('repeat', 'repeat', 'undo'),
});
const event = fc.oneof(
  { arbitrary: file, weight: 7 },
  { arbitrary: fc.record({ name: fc.constantFrom(...Object.keys(setters)), value: amount }), weight: 3 },
  { arbitrary: fc.constant('delete'), weight: 1 },
);

test('no edit is lost unreported, no stale value stays, and a second run writes nothing', async () => {
  const check = async (events) => {
    const store = new MemoryStore();
    let model = new Model();
    for (const [at, each] of events.entries()) {
      if (each.kind !== undefined) {
        const { kind, subject, cells, overwrites, next } = each;
        const before = structuredClone({ ...model });
        const files = kind === 'partial' ? toPartial(cells) : toSheet(cells);
        const options = {
          subject,
          overwrites,
          changeSet: `${at}`,
          ...(kind === 'sync' && { source: 'catalog' }),
        };
        const result = await run(store, files, options);
        const edits = model.apply(each);
        if (result.kind !== 'invalid') expect(result.said).toHaveLength(edits);
        const revision = store.revision;
        if (next === 'repeat') await run(store, files, options);
        expect(store.revision).toBe(revision);
        if (next === 'undo') store.undo(`${at}`, 'bob');
        // The undo of a creation ends an earlier deletion, too.
        const isDeleted = before.isDeleted && model.values === undefined;
        if (next === 'undo') model = Object.assign(new Model(), before, { isDeleted });
      } else if (each === 'delete' && model.values !== undefined) {
        remove(store);
        Object.assign(model, { values: undefined, isDeleted: true });
      } else if (model.values?.[each.name] !== undefined || (model.values && each.name === 'team')) {
        edit(store, each.name, each.value);
        model.values[each.name] = each.value;
      }
      expect(read(store)).toEqual(model.values);
    }
  };
  await fc.assert(fc.asyncProperty(fc.array(event, { minLength: 6, maxLength: 12 }), check), {
    numRuns: 20,
  });
});
