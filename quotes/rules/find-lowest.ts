/** Returns the `count` values with the lowest keys, in order. Most of the others take a single comparison. */
export function findLowest<Value>(
  values: readonly Value[],
  count: number,
  toKey: (value: Value) => number,
  breakTie: (a: Value, b: Value) => number,
): Value[] {
  if (count === 0) return [];
  const lowest: { value: Value; key: number }[] = [];
  for (const value of values) {
    const key = toKey(value);
    if (key > (lowest[count - 1]?.key ?? Infinity)) continue;
    let low = 0;
    for (let high = lowest.length; low < high;) {
      const middle = (low + high) >>> 1;
      const other = lowest[middle];
      if (other !== undefined && (key - other.key || breakTie(value, other.value)) < 0) high = middle;
      else low = middle + 1;
    }
    lowest.splice(low, 0, { value, key });
    if (lowest.length > count) lowest.pop();
  }
  return lowest.map(({ value }) => value);
}
