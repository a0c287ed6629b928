/**
 * Returns a member of an object in JSON without white space, unless it is the first. Parses only from that member on,
 * which is far less for one near the end.
 */
export function readMember(text: string, name: string): unknown {
  const at = text.lastIndexOf(`,${JSON.stringify(name)}:`);
  if (at < 0) return undefined;
  try {
    return JSON.parse(`{${text.slice(at + 1)}`)[name];
  } catch {
    // It belongs to an inner object, so the rest has too many closing braces.
    return JSON.parse(text)[name];
  }
}
