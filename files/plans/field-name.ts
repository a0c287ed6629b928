/** The contract's limit for the name of an attribute, a document, or a custom field. */
const maxLength = 64;

/**
 * Turns a header into a name that the contract allows for an attribute, a document, or a custom field: `Sales region`
 * becomes `salesRegion`, and `Group #` becomes `groupNumber`.
 *
 * @param taken names that it avoids by adding a number
 */
export function toFieldName(header: string, taken: ReadonlySet<string> = new Set()): string {
  const isWrittenAsName = /^[a-z][\w-]*$/.test(header);
  const name = isWrittenAsName ? header : toCamelCase(header);
  let free = name.slice(0, maxLength);
  for (let number = 2; taken.has(free); number++)
    free = `${name.slice(0, maxLength - `_${number}`.length)}_${number}`;
  return free;
}

function toCamelCase(header: string): string {
  const plain = header
    .normalize('NFKD')
    .replaceAll(/[\p{M}'’]/gu, '')
    .replaceAll(/([a-z])([A-Z])/g, '$1 $2')
    .replaceAll('#', ' number ')
    .replaceAll('%', ' percent ')
    .toLowerCase();
  const words: string[] = plain.match(/[a-z0-9]+/g) ?? [];
  const [first, ...others] = /^[a-z]/.test(words[0] ?? '') ? words : ['field', ...words];
  return first + others.map((word) => word.charAt(0).toUpperCase() + word.slice(1)).join('');
}
