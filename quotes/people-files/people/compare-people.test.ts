import { describe, expect, test } from 'bun:test';
import { comparePeople } from './compare-people.ts';
import { areRowNumbers, findPlaceholders } from './ids.ts';
import { splitName } from './names.ts';

const toPerson = ({ name, phone, ...facts }) => ({
  birthDate: '',
  id: '',
  ...facts,
  name: splitName(name),
  phones: phone ? [phone] : [],
});

const short = { name: 'Rosa Vega', age: 45, zipCode: '77021' };
const full = { ...short, id: 'K1', phone: '7135550140' };
const dated = { ...short, birthDate: '1981-03-04' };

/** Both orders must give the same verdict. */
function compare(known, changes, times) {
  const [one, other] = [toPerson(known), toPerson({ ...known, ...changes })];
  expect(comparePeople(other, one, times)).toBe(comparePeople(one, other, times));
  return comparePeople(one, other, times);
}

describe('at two times', () => {
  test.each([
    ['nothing has changed', 'same', short, {}],
    ['the name is spelled another way', 'same', short, { name: 'VÉGA, Rosa M.' }],
    ['a birthday has passed', 'same', short, { age: 46 }],
    ['only the name agrees', 'doubtful', short, { age: 30, zipCode: '75204' }],
    ['the ZIP code is new', 'doubtful', short, { zipCode: '75204' }],
    ['the last name is new', 'doubtful', short, { name: 'Rosa Lane' }],
    ['only the age and the ZIP code agree', 'different', short, { name: 'Tom Hill' }],
    ['only the phone differs, without an ID', 'doubtful', { ...full, id: '' }, { phone: '2145550177' }],
    ['only the ID differs', 'doubtful', full, { id: 'K9' }],
    [
      'the ID, phone, and ZIP code differ',
      'different',
      full,
      { id: 'K9', phone: '2145550177', zipCode: '75204' },
    ],
    ['the ID has the name', 'same', full, { age: 54, phone: '2145550177', zipCode: '75204' }],
    ['the ID has the phone', 'same', full, { name: 'Rosa Lane', age: 54 }],
    ['the ID has only the agency’s phone', 'doubtful', { ...full, sharesPhone: true }, { name: 'Rosa Lane' }],
    ['the ID has the date of birth', 'same', { ...dated, id: 'K1' }, { name: 'Rosa Lane', zipCode: '75204' }],
    ['a relative has the ID and the phone', 'doubtful', full, { name: 'Luis Vega' }],
    ['a son has the ID and the phone', 'doubtful', full, { name: 'Rosa Vega Jr.', age: 20 }],
    ['a new application has a new ID', 'same', { ...full, ...dated }, { id: 'K9', name: 'Rosa Lane' }],
    ['the date of birth is another', 'doubtful', dated, { birthDate: '1981-03-05' }],
  ])('if %s, two records are %s', (_, verdict, known, changes) => {
    expect(compare(known, changes, 'two times')).toBe(verdict);
  });
});

describe('in one file', () => {
  const child = { name: 'Mara J. Vale', id: '7', birthDate: '2008-09-21', age: 18 };
  test.each([
    ['the name has no accents', 'same', { ...dated, name: 'Inés Peña' }, { name: 'INES PENA' }],
    ['the ages differ', 'different', full, { age: 46 }],
    ['the phones differ', 'different', { ...dated, phone: '1' }, { phone: '2' }],
    ['only the IDs differ', 'doubtful', { ...dated, id: 'K1' }, { id: 'K2' }],
    ['children differ in an initial', 'different', child, { name: 'Mara E. Vale' }],
    ['adults differ in the first name', 'doubtful', { ...dated, id: '7' }, { name: 'Rosie Vega' }],
    ['strangers have the agency’s phone', 'different', { ...short, phone: '1' }, { name: 'Rosa Lane' }],
  ])('if %s, two rows are %s', (_, verdict, known, changes) => {
    expect(compare(known, changes, 'one time')).toBe(verdict);
  });
});

test.each([
  [['Pending', 'A77', 'Pending'], ['Pending']],
  [
    ['awaiting carrier', '1001', '0000'],
    ['awaiting carrier', '0000'],
  ],
  [['Smith', 'Jones', 'Smith2', 'TBD'], ['TBD']],
])('among the IDs %j, %j are placeholders', (texts, placeholders) => {
  expect([...findPlaceholders(texts)]).toEqual(placeholders);
});

test('IDs are row numbers only if none is larger than the last row', () => {
  const lists = [
    ['3', '1', '2'],
    ['1', '2', '1001'],
    ['K1', 'K2'],
  ];
  expect(lists.map((ids) => areRowNumbers(ids, 4))).toEqual([true, false, false]);
});
