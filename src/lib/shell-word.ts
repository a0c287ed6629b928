/** Quotes a word of a command that is printed for people to paste, unless it needs no quotes. */
export const toShellWord = (word: string): string =>
  /^[\w./:,@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
