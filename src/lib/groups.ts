/** Splits a list into groups of `size` items, of which the last may have fewer: pages of requests, or rows of answers. */
export function inGroups<Item>(list: readonly Item[], size: number): Item[][] {
  return Array.from({ length: Math.ceil(list.length / size) }, (_, i) =>
    list.slice(i * size, (i + 1) * size),
  );
}
