/** Keeps the items that pass each test in turn. A test that none of them passes is skipped. */
export function narrow<Item>(items: readonly Item[], ...tests: ((item: Item) => boolean)[]): readonly Item[] {
  let left = items;
  for (const test of tests) {
    const passing = left.length > 1 ? left.filter(test) : left;
    if (passing.length > 0) left = passing;
  }
  return left;
}
