import { expect, test } from 'bun:test';
import { NotationFinder } from './notation.ts';

const withDecimalCommas = { thousands: '.', order: 'month first' };

function toFinder(texts: readonly string[]): NotationFinder {
  const finder = new NotationFinder();
  for (const text of texts) finder.add(text, '\t');
  return finder;
}

test.each([
  [['12,5%', '1,100', '1,125']],
  [['$12,50', '1,100', '1,200']],
  [['12,50 $', '2,125 $', '3,375 $']],
  [['12,5%', '$12,50', '$2,125']],
  [['$12,50', '$12,50', '$2,125']],
])('the decimal commas in %j are not taken for typos', (texts) => {
  expect(toFinder(texts).findDespiteTypos()).toEqual(withDecimalCommas);
});

test.each([[['17,500', '18,50']], [['$52,000', '$18,50']]])(
  'a reader that does not look for typos, such as that of censuses, finds decimal commas in %j',
  (texts) => {
    expect(toFinder(texts).find()).toEqual(withDecimalCommas);
  },
);
