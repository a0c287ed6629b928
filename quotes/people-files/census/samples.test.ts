import { expect, test } from 'bun:test';
import { readBook } from '../book/read-book.ts';
import { readCensus } from './read-census.ts';
import { ReviewError } from './review.ts';
import { samples } from './samples.fixture.ts';

const letters = { spouse: 's', dependent: 'd' };
const describePeople = (people) =>
  people
    .map((each) => each.age + (letters[each.relationship] ?? '') + (each.needsCoverage === false ? '-' : ''))
    .join(' ');

/** A family is undefined if one of its cells is named as unreadable. */
async function read({ file, purpose }, given) {
  const source = new File([file.replaceAll('|', '\n')], 's.csv');
  if (purpose === 'book') {
    const { clients, review, notes } = await readBook(source, 2027, { given });
    const families = clients.map(({ household }) => household && describePeople(household.people));
    return { review, families, notes, problems: clients.flatMap(({ problems }) => problems) };
  }
  const { employees, review, notes, problems } = await readCensus(source, purpose, '2027-01-01', { given });
  const families = employees.map(({ facts, leftOut }) =>
    leftOut === 'Unreadable' ? undefined : (leftOut ?? String(facts.income ?? describePeople(facts.people))),
  );
  return { review, families, notes, problems };
}

async function follow(sample, given = []) {
  const result = await read(sample, given).catch((error) => {
    if (!(error instanceof ReviewError)) throw error;
    return { review: error.review, problems: [error.message] };
  });
  const asked = result.review.columns.filter(({ question }) => question);
  const suggested = asked.flatMap(({ header, question: { suggestion } }) =>
    suggestion === undefined ? [] : { header, meaning: suggestion },
  );
  const later = await Promise.all(suggested.map((correction) => follow(sample, [...given, correction])));
  return [{ ...result, asked }, ...later.flat()];
}

test.each(samples.map((sample) => [sample.about, sample]))(
  'following each suggestion for %s gives the right result or another question',
  async (_, sample) => {
    const { right, asks = [], names, layout } = sample;
    const readings = await follow(sample);
    const [first] = readings;
    expect(first.review.layout).toBe(layout);
    expect(first.asked.map(({ header, question }) => `${header}=${question.suggestion ?? '?'}`)).toEqual(
      asks,
    );
    if (sample.notes) expect(first.notes).toContainEqual(expect.stringContaining(`"${sample.notes}"`));
    const decided = readings.filter(({ asked }) => asked.length === 0);
    expect(decided.length > 0).toBe(!asks.some((each) => each.endsWith('=?')));
    for (const { families, problems } of decided) {
      const expected = right.split(', ');
      expect(families.map((family, at) => family ?? expected[at])).toEqual(expected);
      expect(problems.slice(0, 1)).toEqual(names ? [expect.stringContaining(`, ${names}: `)] : []);
    }
  },
);

test.each([
  [
    'under any usual header',
    'Name,Age,SS_Number,Tax ID,LastFourSSN,Bank Account #|A,40,987654321,987654321,4321,987654321',
  ],
  ['under an unknown header', 'Name,Age,Ref,Key|A,40,987-65-4321,987654321'],
  ['as the ID', 'Employee ID,Rel,Age|987-65-4321,EE,40|987-65-4321,CH,5|987-65-4322,CH,5'],
  [
    'as the link of a family',
    'Sponsor SSN,Rel,Age|987654321,EE,40|987654321,EE,40|1,EE,30',
    { header: 'Sponsor SSN', meaning: 'family ID' },
  ],
  ['under another meaning', 'Name,Age,SSN|A,40,987654321', { header: 'SSN', meaning: 'ID' }],
  ['in a note', 'Name,Age,Status|A,40,Terminated (SSN 987 65 4321)|B,30,Active'],
  ['with dots or dashes', 'Name,Age,Ref,Key|A,40,987.65.4321,987\u201365\u20134321'],
  ['with an ending', 'Employee ID,Rel,Age|987-65-4321-01,EE,40|987-65-4321-02,CH,5'],
  ['without hyphens in a text', 'Name,Age,Status,Ref|A,40,SSN987654321,wife 987654322|B,30,Active,'],
  ['as an ID without hyphens', 'Employee ID,Age,Social|987654321,40,987-65-4321'],
  ['as the name', 'Subscriber,Age|987-65-4321,40'],
  ['in the wrong column', 'Name,Age|A,987-65-4321|B,30'],
  ['in a file without a header', 'Al,Ash,987-65-4321,987654321|Bo,Bay,987-65-4322,987654322'],
])('a Social Security number %s is not kept', async (_, file, ...given) => {
  const source = new File([file.replaceAll('|', '\n')], 's.csv');
  const result = await readCensus(source, 'small-group', '2027-01-01', { given }).catch(
    ({ message, review }) => ({ message, review }),
  );
  expect(result.review.columns.length).toBeGreaterThan(1);
  expect(JSON.stringify(result)).not.toMatch(/432\d|hidden/);
});
