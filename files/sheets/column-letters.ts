/** Names a column as a spreadsheet does: 0 is `A`, and 26 is `AA`. */
export const toLetters = (at: number): string =>
  (at < 26 ? '' : toLetters(Math.floor(at / 26) - 1)) + String.fromCharCode(65 + (at % 26));
