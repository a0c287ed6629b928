/** Returns a short key for a text of the page, so that a compiled catalog does not carry the English texts. */
export const toKey = (id: string): string =>
  [...id].reduce((hash, letter) => (hash * 131 + letter.charCodeAt(0)) % 60_466_169, 0).toString(36);
