import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { type FailedLine, resolveExchanges, type Send } from './exchange.ts';

interface Plan {
  readonly _org: string;
  readonly objectId: string;
  readonly parts: readonly { readonly objectId: string }[];
}

const makePlan = (objectId: string, parts: readonly string[]): Plan => ({
  _org: 'a.example',
  objectId,
  parts: parts.map((id) => ({ objectId: id })),
});

/** A fake store with the API's rule that a plan cannot use an object of another plan. */
class Store {
  readonly plans = new Map<string, Plan>();

  readonly send: Send = async (texts) => texts.map((text) => this.#write(JSON.parse(text)));

  #write(value: Plan | { readonly plan: Plan }) {
    const plan = 'plan' in value ? value.plan : value;
    const errors = plan.parts.flatMap(({ objectId }, index) => {
      const owner = [...this.plans.values()].find(
        (other) => other.objectId !== plan.objectId && other.parts.some((part) => part.objectId === objectId),
      );
      return owner === undefined
        ? []
        : [{ pointer: `/parts/${index}/objectId`, detail: 'is used', owner: owner.objectId }];
    });
    if (errors.length > 0)
      return { status: 409, problem: { type: 'urn:planbase:problem:object-owned', errors } };
    this.plans.set(plan.objectId, plan);
    return { status: 200, outcome: 'replaced', etag: '"1"' } as const;
  }
}

async function replaceAll(before: readonly Plan[], file: readonly Plan[]) {
  const store = new Store();
  await store.send(before.map((plan) => JSON.stringify(plan)));
  const texts = file.map((plan) => JSON.stringify(plan));
  const failed = (await store.send(texts)).flatMap((answer, index): FailedLine[] =>
    answer.outcome === undefined ? [{ ...answer, line: index + 1, text: texts[index] ?? '' }] : [],
  );
  return { store, answers: await resolveExchanges(failed, store.send) };
}

test('plans that exchange their objects in any way end as the file says', async () => {
  const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
  const deal = fc.tuple(
    fc.array(fc.nat(3), { minLength: ids.length, maxLength: ids.length }),
    fc.shuffledSubarray([0, 1, 2, 3], { minLength: 4 }),
  );
  const toPlans = ([owners, order]: readonly [readonly number[], readonly number[]]) =>
    order.map((plan) =>
      makePlan(
        `plan-${plan}`,
        ids.filter((_, index) => owners[index] === plan),
      ),
    );
  await fc.assert(
    fc.asyncProperty(deal, deal, async (before, after) => {
      const file = toPlans(after);
      const { store, answers } = await replaceAll(toPlans(before), file);
      expect([...answers.values()].every(({ outcome }) => outcome === 'replaced')).toBe(true);
      expect(file.map(({ objectId }) => store.plans.get(objectId))).toEqual(file);
    }),
    { seed: 4, numRuns: 500 },
  );
});

test.each([
  ['its owner keeps', [makePlan('p', ['b']), makePlan('q', ['a', 'b'])]],
  ['two plans want', [makePlan('p', ['b']), makePlan('q', ['a']), makePlan('r', ['a'])]],
])('an import changes no plan to move an object that %s', async (_, file) => {
  const before = [makePlan('p', ['a']), makePlan('q', ['b'])];
  const { store } = await replaceAll(before, file);
  expect([...store.plans.values()]).toEqual(before);
});

test('a plan that leaves out the ID of a child takes no part in an exchange', async () => {
  const before = [makePlan('p', ['a']), makePlan('q', ['b'])];
  const { store } = await replaceAll(before, [
    makePlan('p', ['b']),
    { ...makePlan('q', ['a']), benefits: [{}] },
  ]);
  expect([...store.plans.values()]).toEqual(before);
});

test('answers keep the line numbers of the file, however often the lines are sent', async () => {
  const owned = { status: 409, problem: { type: 'urn:planbase:problem:object-owned' } };
  const written = { status: 200, outcome: 'replaced' };
  const rounds = [[owned, written], [written]];
  const failed = [7, 9].map((line) => ({ ...owned, line, text: '{}' }));
  const answers = await resolveExchanges(failed, async () =>
    rounds.shift().map((answer, at) => ({ ...answer, line: at + 1 })),
  );
  expect([...answers].map(([line, { status }]) => `${line}: ${status}`)).toEqual(['7: 200', '9: 200']);
});
