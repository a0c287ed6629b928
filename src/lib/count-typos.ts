/** Counts the wrong, missing, extra and swapped letters between `typed` and the closest beginning of `word`. */
export function countTypos(typed: string, word: string, most: number): number {
  const length = Math.min(word.length, typed.length + most);
  let [older, last]: number[][] = [[], Array.from({ length: length + 1 }, (_, at) => at)];
  for (let i = 1; i <= typed.length; i++) {
    const row = [i];
    for (let j = 1; j <= length; j++) {
      const isSwap = typed[i - 1] === word[j - 2] && typed[i - 2] === word[j - 1];
      row[j] = Math.min(
        (last?.[j] ?? Infinity) + 1,
        (row[j - 1] ?? Infinity) + 1,
        (last?.[j - 1] ?? Infinity) + Number(typed[i - 1] !== word[j - 1]),
        isSwap ? (older?.[j - 2] ?? Infinity) + 1 : Infinity,
      );
    }
    if (Math.min(...row) > most) return Infinity;
    [older, last] = [last, row];
  }
  return Math.min(...(last ?? []));
}
