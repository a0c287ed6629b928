/**
 * Reads one property from an object's JSON text, which must have no white space. It does not find the first property.
 * Parsing starts at the property, which saves most of the work for one near the end.
 */
export function readMember(text: string, name: string): unknown {
  const at = text.lastIndexOf(`,${JSON.stringify(name)}:`);
  if (at < 0) return undefined;
  try {
    return JSON.parse(`{${text.slice(at + 1)}`)[name];
  } catch {
    // The name was found in a nested object, so the rest has too many closing braces. Parse the whole text instead.
    return JSON.parse(text)[name];
  }
}
