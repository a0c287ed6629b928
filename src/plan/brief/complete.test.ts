import { expect, test } from 'bun:test';
import sample from '../../../examples/plan.json' with { type: 'json' };
import { benefit, brief, service, toIds } from '../../../test/support/brief.ts';
import { tree } from '../../es/generated/tree.ts';
import contract from '../../routes/generated/openapi.json' with { type: 'json' };
import { checkPlan } from '../../routes/generated/validators.js';
import { listIds } from '../document/tree.ts';
import { completePlan, isWhole } from './complete.ts';

const now = new Date('2027-03-04T23:59:59Z');
const complete = (input, stored?, ofTree = tree) =>
  completePlan(ofTree, input, { stored, org: 'a.example', now });
const withBenefits = (...benefits) => brief('gold', { benefits });

test('a brief plan becomes a valid one, and is itself left unchanged', () => {
  const input = brief('gold', {
    benefits: [benefit('primary-care')],
    linkedPlanServices: [service('Eye exam')],
  });
  const before = structuredClone(input);
  const plan = complete(input);
  expect(checkPlan(plan)).toEqual([]);
  expect(plan).toMatchObject({ _org: 'a.example', creationDate: '2027-03-04' });
  expect(listIds(tree, plan)).toEqual([
    'gold',
    'gold:costs',
    'gold:eye-exam',
    'gold:eye-exam:service',
    'gold:eye-exam:costs',
    'gold:primary-care',
  ]);
  expect(input).toEqual(before);
});

test('each input schema of the contract requires all that is not supplied', () => {
  const { schemas } = contract.components;
  const inputs = Object.values(schemas).filter((schema) => 'x-index-input' in schema);
  expect(inputs.length).toBeGreaterThanOrEqual(5);
  for (const { required = [], 'x-index-input': annotation } of inputs) {
    const ofItsLevel = annotation.of === 'Plan' ? ['creationDate', 'linkedPlanServices'] : ['objectId'];
    const supplied = ['_org', 'objectType', ...ofItsLevel];
    expect([annotation.of, ...[...required, ...supplied].sort()]).toEqual([
      annotation.of,
      ...schemas[annotation.of].required.toSorted(),
    ]);
  }
});

test('a plan is whole only if it leaves out nothing, at any level', () => {
  expect(isWhole(tree, sample)).toBe(true);
  expect(complete(sample)).toEqual(sample);
  const places = [
    ...['_org', 'objectType', 'creationDate', 'linkedPlanServices'].map((name) => [(plan) => plan, name]),
    ...['_org', 'objectType', 'objectId'].map((name) => [
      (plan) => plan.linkedPlanServices[1].linkedService,
      name,
    ]),
  ];
  for (const [find, name] of places) {
    const plan = structuredClone(sample);
    delete find(plan)[name];
    expect([name, isWhole(tree, plan)]).toEqual([name, false]);
  }
});

test('the stored plan passes on its organization, its date, and all its IDs, in any order', () => {
  const services = [service('Well baby care'), service('Yearly physical')];
  const stored = structuredClone(sample);
  stored.linkedPlanServices[1].linkedService.name = 'Well baby care';
  const plan = complete(brief(sample.objectId, { linkedPlanServices: services }), stored);
  expect(plan).toMatchObject({ _org: sample._org, creationDate: sample.creationDate });
  const reordered = { ...stored, linkedPlanServices: stored.linkedPlanServices.toReversed() };
  expect(listIds(tree, plan)).toEqual(listIds(tree, reordered));
});

test.each([
  ['its code, under a new name', benefit('a', { name: 'New' }), 'first'],
  ['its name, without a code', { name: 'Care a', covered: true }, 'first'],
  ['its name, when it gets a code', benefit('c', { name: 'Massage' }), 'second'],
  ['nothing, if only the codes differ', benefit('c', { name: 'Care a' }), 'gold:c'],
])('a benefit is recognized by %s', (_, sent, id) => {
  const stored = complete(
    withBenefits(benefit('a', { objectId: 'first' }), { objectId: 'second', name: 'Massage', covered: true }),
  );
  expect(toIds(complete(withBenefits(sent), stored).benefits)).toEqual([id]);
});

test('a match by code comes before an earlier match by name', () => {
  const stored = complete(withBenefits(benefit('a', { objectId: 'mine' })));
  const plan = complete(withBenefits({ name: 'Care a', covered: true }, benefit('a')), stored);
  expect(toIds(plan.benefits)).toEqual(['gold:care-a', 'mine']);
});

test("a renamed linked service is recognized by its service's ID", () => {
  const stored = complete(brief('gold', { linkedPlanServices: [service('Old')] }));
  const renamed = service('', { linkedService: { objectId: 'gold:old:service', name: 'New' } });
  expect(listIds(tree, complete(brief('gold', { linkedPlanServices: [renamed] }), stored))).toEqual(
    listIds(tree, stored),
  );
});

test('a new child takes neither a stored ID nor a stated one', () => {
  const stored = complete(withBenefits(benefit('er'), benefit('a')));
  const benefits = [benefit('er'), benefit('a'), benefit('b', { objectId: 'gold:a' })];
  const plan = complete(brief('gold', { benefits, linkedPlanServices: [service('ER')] }), stored);
  expect(toIds([...plan.linkedPlanServices, ...plan.benefits])).toEqual([
    'gold:er:2',
    'gold:er',
    'gold:a:2',
    'gold:a',
  ]);
});

test.each(['gold', 'x'.repeat(128), '😀'.repeat(128)])(
  'the largest plan with awkward names gets distinct, valid IDs, and the same ones again (%#)',
  (objectId) => {
    const names = ['ER', 'ER', '?', 'é'.repeat(900), 'Off / on', 'Costs'];
    const input = brief(objectId, {
      linkedPlanServices: Array.from({ length: 1_000 }, (_, at) => service(names[at % names.length])),
      benefits: Array.from({ length: 1_000 }, (_, at) =>
        benefit(at % 2 === 0 ? 'costs' : 'er', { copay: at }),
      ),
    });
    const plan = complete(input);
    expect(checkPlan(plan)).toEqual([]);
    expect(new Set(listIds(tree, plan)).size).toBe(4_002);
    expect(completePlan(tree, input, { stored: plan, org: 'other', now: new Date(0) })).toEqual(plan);
  },
);

test('plans whose long IDs differ only at the end share no ID', () => {
  const [one, other] = ['a', 'b'].map(
    (end) => complete(brief('x'.repeat(127) + end)).planCostShares.objectId,
  );
  expect(one).toMatch(/^x{111}~[\da-f]{16}$/);
  expect(one).not.toBe(other);
});

test('a type of child without a code or a name is recognized by its values', () => {
  const node = {
    relation: 'rider',
    id: 'objectId',
    fields: [],
    constants: { objectType: 'rider' },
    children: [],
  };
  const evolved = { ...tree, children: [...tree.children, { property: 'riders', list: true, node }] };
  const stored = complete(brief('gold', { riders: [{ fee: 1 }, { fee: 2 }] }), undefined, evolved);
  expect(complete(brief('gold', { riders: [{ fee: 2 }, { fee: 3 }] }), stored, evolved).riders).toEqual([
    { _org: 'a.example', objectId: 'gold:rider:2', objectType: 'rider', fee: 2 },
    { _org: 'a.example', objectId: 'gold:rider', objectType: 'rider', fee: 3 },
  ]);
});

test('invalid values stay in their places', () => {
  const invalid = {
    planCostShares: null,
    linkedPlanServices: 'none',
    benefits: [null, { objectId: 7 }],
    _org: null,
  };
  expect(complete(brief('gold', invalid), sample)).toMatchObject(invalid);
});
