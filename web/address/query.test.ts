import { expect, test } from 'bun:test';
import { type Name, parameters } from './parameters.ts';
import { join, parseQuery, split, toLinkQuery, toQuery } from './query.ts';

test('a name that is not in the table fails the type check, and is dropped from a link', () => {
  const query = parseQuery('planYear=2027&diagnosis=asthma&constructor=1');
  // @ts-expect-error
  expect(query.get('diagnosis')).toBeNull();
  // @ts-expect-error
  expect(`${split(toQuery({ diagnosis: 'asthma' }, query)).shown}`).toBe('planYear=2027');
});

test.each(Object.keys(parameters) as Name[])(
  'the parameter %s survives being split into public and private parts and joined again',
  (name) => {
    const { shown, hidden } = split(toQuery({ [name]: ['a b', 'c&d'] }));
    expect(join(shown, hidden).getAll(name)).toEqual(['a b', 'c&d']);
  },
);

test.each([
  ['another view', { view: 'activity' }, 'view=activity&org=a'],
  ['all organizations', { org: '' }, ''],
  ['a plan', { plan: 'gold', owner: 'b' }, 'org=a&plan=gold&owner=b'],
  ['no plan anymore', { plan: '', owner: 'b' }, 'org=a'],
])('a link to %s has the right organization and owner', (_, changes, expected) => {
  const linked = toLinkQuery(changes, parseQuery(), parseQuery('org=a&plan=silver&owner=c'));
  expect(Object.fromEntries(linked)).toEqual(Object.fromEntries(parseQuery(expected)));
});
