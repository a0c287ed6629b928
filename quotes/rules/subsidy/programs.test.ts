import { expect, test } from 'bun:test';
import { findPovertyLine } from './contribution.ts';
import { law as lawByYear } from './law.ts';
import { coversAdults, guessProgram } from './programs.ts';

const law = lawByYear[2027];

/** Returns the program of each person. A number stands for someone of that age. */
function guess(state, given, dollars) {
  const people = given.map((each) => (typeof each === 'number' ? { age: each } : each));
  const householdSize = people.length;
  const povertyLine = findPovertyLine(law.poverty, state, householdSize);
  const basis = { law, state, people, householdSize, povertyLine, income: 100 * dollars };
  return people.map((person) => guessProgram({ ...person }, basis, '2027-01-01'));
}

// The poverty line for three is $27,320, and five points of it are $1,366.
test.each([
  ['AL', [34, 8, 5], 4917],
  ['FL', [34, 8, 5], 12 * 486 + 1366],
  ['GA', [34, 8, 5], 12 * 551 + 1366],
  ['KS', [34, 8, 5], 10_381],
  ['MS', [34, 8, 5], 12 * 384 + 1366],
  ['SC', [34, 8, 5], 18_304],
  ['TN', [34, 8, 5], 28_686],
  ['TX', [34, 8, 5], 12 * 230 + 1366],
  ['TX', [34, 33, 5], 12 * 251 + 1366],
  ['WI', [34, 8, 5], 27_320],
  ['WY', [34, 8, 5], 12 * 873 + 1366],
  ['WY', [34, 8], 12 * 737 + 1082],
  ['WY', [34, 1, 2, 3, 4, 5, 6, 7, 8], 12 * 1644 + 3070],
])('in %s, the parent among %j has Medicaid up to $%d', (state, people, limit) => {
  expect([limit, limit + 1].map((income) => guess(state, people, income)[0])).toEqual(['medicaid', 'none']);
});

const as = (relationship, age) => ({ age, relationship });

test.each([
  ['a couple without children', 'SC', [34, 33], []],
  ['a couple with a child', 'SC', [34, 33, 17], [0, 1]],
  ['a child of 18', 'SC', [44, 18], []],
  ['a child of 18 in a state that counts them', 'GA', [44, 18], [0]],
  ['a child who needs no coverage', 'SC', [34, { age: 8, needsCoverage: false }], [0]],
  ['young parents', 'SC', [20, 19, 1], [0, 1]],
  ['a grown child', 'SC', [44, 20, 3], [0]],
  ['a third adult', 'SC', [50, 48, 24, 3], [0, 1]],
  ['a third adult, older than the couple', 'SC', [60, as('self', 30), as('spouse', 30), 3], [1, 2]],
  ['a grown dependent', 'SC', [44, as('dependent', 24), 3], [0]],
  ['siblings', 'SC', [24, 12], []],
  ['a sibling who is a dependent', 'SC', [24, as('dependent', 12)], [0]],
  ['a spouse of 18', 'GA', [34, as('spouse', 18)], []],
])('decides who counts as a parent for Medicaid: %s', (_, state, people, parents) => {
  expect(guess(state, people, 0).flatMap((program, at) => (program === 'medicaid' ? [at] : []))).toEqual(
    parents,
  );
});

test.each(Object.keys(lawByYear))('in %s, each state covers either parents or all adults', (year) => {
  const { medicaid, parents } = lawByYear[year].states;
  const others = Object.keys(medicaid).filter((state) => !coversAdults({ law: lawByYear[year], state }));
  expect(Object.keys(parents)).toEqual(others);
});
