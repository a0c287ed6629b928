/** Generated lists, in which each row's notes cell says whose it really is. Matching never reads that cell. */
import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { changeClient } from './changes.ts';
import { listDoubts } from './doubts.ts';
import { empty, importRows } from './list.fixture.ts';

// Few values, so that strangers often share some.
const firstNames = ['Rosa', 'Inés', 'John', 'Tom'];
const lastNames = ['Vega', 'Peña', 'Smith', 'Hill'];
const zipCodes = ['77004', '77009', '77021', '75204'];
const plans = ['98101TX0010003', '98102TX0010002'];

const next = (values, value) => values[(values.indexOf(value) + 1) % values.length];

/** Ages are four years apart, so a changed one is never that of someone else. */
const changes = {
  firstName: (person) => ({ firstName: `${person.firstName}a` }),
  lastName: (person) => ({ lastName: `Mc${person.lastName}` }),
  age: ({ age }) => ({ age: age + 2 }),
  zipCode: (person) => ({ zipCode: next(zipCodes, person.zipCode) }),
  income: ({ income }) => ({ income: income + 500 }),
  plan: (person) => ({ plan: next(plans, person.plan) }),
  id: ({ id }) => ({ id: `${id}9` }),
  phone: ({ phone }) => ({ phone: phone.replace('713', '214') }),
};

const people = fc.array(
  fc.record({
    firstName: fc.constantFrom(...firstNames),
    lastName: fc.constantFrom(...lastNames),
    zipCode: fc.constantFrom(...zipCodes),
    plan: fc.constantFrom(...plans),
    changed: fc.subarray(Object.keys(changes), { maxLength: 2 }),
    leaves: fc.boolean(),
    /** What a new namesake has in common with them, besides the name. */
    namesake: fc.option(fc.subarray(['age', 'zipCode', 'plan']), { freq: 2 }),
    places: fc.tuple(fc.nat(), fc.nat()),
  }),
  { minLength: 1, maxLength: 8 },
);

const layouts = fc.record({
  ids: fc.constantFrom('none', 'real', 'rows', 'pending'),
  phones: fc.constantFrom('none', 'own', 'agency'),
  hasDates: fc.boolean(),
});

function importPeople(list, all, { ids, phones, hasDates }) {
  const rows = all.map((person, at) =>
    [
      { none: '', real: person.id, rows: at + 1, pending: 'Pending' }[ids],
      `${person.firstName} ${person.lastName}`,
      { none: '', own: person.phone, agency: '713-555-0100' }[phones],
      hasDates ? `${person.month}/15/${2026 - person.age}` : person.age,
      person.zipCode,
      person.income,
      person.plan,
      person.truth,
    ].join(),
  );
  return importRows(list, rows, `Client ID,Client,Phone,${hasDates ? 'DOB' : 'Age'},ZIP,Income,Plan,Notes`);
}

function toNamesake(person, at, { ids, phones, hasDates }) {
  // Someone who takes a client's place with the same name, age, and ZIP code, and nothing else, is that client.
  const isToldApart = ids === 'real' || phones === 'own' || hasDates;
  const isReplaced =
    person.leaves || person.changed.some((fact) => !['income', 'plan', 'id', 'phone'].includes(fact));
  const shared = person.namesake.filter((fact) => fact !== 'age' || isToldApart || !isReplaced);
  return {
    ...person,
    age: person.age + 45,
    zipCode: '77036',
    plan: next(plans, person.plan),
    ...Object.fromEntries(shared.map((fact) => [fact, person[fact]])),
    truth: `namesake ${at}`,
    id: `N${at}`,
    phone: `832-555-02${at}0`,
    month: 12,
    income: 80_000 + at * 1_000,
    place: person.places[1],
  };
}

test('no note reaches another person, nobody is doubled without a question, and an unchanged list asks nothing', async () => {
  const property = fc.asyncProperty(people, layouts, async (generated, layout) => {
    const before = generated.map((person, at) => ({
      ...person,
      truth: `client ${at}`,
      id: `K${at}`,
      phone: `713-555-01${at}1`,
      age: 22 + 4 * at,
      month: 1 + at,
      income: 30_000 + 1_000 * at,
      place: person.places[0],
    }));
    const shuffle = (all) => all.toSorted((a, b) => a.place - b.place);
    const { list: first } = await importPeople(empty, before, layout);
    const worked = first.clients.reduce(
      (list, { key, listed }) => changeClient(list, key, { notes: listed.notes }),
      first,
    );
    expect(worked.clients).toHaveLength(before.length);

    const unchanged = await importPeople(worked, shuffle(before), layout);
    expect([unchanged.added, unchanged.missing]).toEqual([[], []]);

    const staying = before
      .filter(({ leaves }, at) => !leaves || at === 0)
      .map((person) => Object.assign({}, person, ...person.changed.map((fact) => changes[fact](person))));
    const namesakes = before.flatMap((person, at) => (person.namesake ? toNamesake(person, at, layout) : []));
    const { list, added } = await importPeople(worked, shuffle([...staying, ...namesakes]), layout);

    for (const { notes, listed } of [...unchanged.list.clients, ...list.clients])
      if (notes !== undefined) expect(listed.notes).toBe(notes);
    const asked = listDoubts(list).map((doubt) => [doubt.known.notes, doubt.added.listed.notes]);
    for (const { listed } of added)
      if (listed.notes.startsWith('client')) expect(asked).toContainEqual([listed.notes, listed.notes]);
  });
  await fc.assert(property, { seed: 2027, numRuns: 150 });
});
