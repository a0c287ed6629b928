/** Finds the records that may be the same person, without comparing everyone with everyone else. */
import { comparePeople, type Person, type Times, type Verdict } from './compare-people.ts';

/** Bounds the comparisons for each record. What more records than this have in common identifies nobody. */
const maxAlike = 50;

/** Two records that are not `different` share at least one of these. */
function listKeys({ name, birthDate, age, id, phones, street, zipCode, county, policy }: Person): string[] {
  const [fullName, place] = [[name.first, name.last].sort().join(' ').trim(), zipCode || county];
  const keys = [
    ['name', fullName],
    ['name and age', fullName, age === undefined ? '' : `${age}`],
    ['words', name.words.join(' ')],
    ['date', birthDate],
    ['id', id],
    ['street', street],
    ['policy', policy],
    ['first name', name.first, place],
    ['last name', name.last, place],
    ['place', place],
    ...phones.map((phone) => ['phone', phone]),
  ];
  return keys.filter((key) => key.every(Boolean)).map(String);
}

export interface Alike<Item> {
  readonly item: Item;
  readonly verdict: Exclude<Verdict, 'different'>;
}

export function createPeopleIndex<Item>(times: Times) {
  const byKey = new Map<string, { readonly person: Person; readonly item: Item }[]>();
  return {
    /** An item may be added as several people, such as with and without a corrected name. */
    add(person: Person, item: Item): void {
      const record = { person, item };
      for (const key of listKeys(person)) {
        const records = byKey.get(key) ?? [];
        records.push(record);
        byKey.set(key, records);
      }
    },

    /** Returns each item that may be one of these people, with its surest verdict. */
    find(...people: readonly Person[]): Alike<Item>[] {
      const verdicts = new Map<Item, Alike<Item>['verdict']>();
      for (const person of people) {
        const groups = listKeys(person).map((key) => byKey.get(key) ?? []);
        for (const record of new Set(groups.filter(({ length }) => length <= maxAlike).flat())) {
          const verdict = comparePeople(person, record.person, times);
          if (verdict !== 'different' && verdicts.get(record.item) !== 'same')
            verdicts.set(record.item, verdict);
        }
      }
      return [...verdicts].map(([item, verdict]) => ({ item, verdict }));
    },
  };
}
