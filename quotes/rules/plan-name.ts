/** Splits off what insurers add to a plan's name in parentheses, such as `($0 Virtual Visits)`. */
export function splitName(name: string): readonly [name: string, extra?: string] {
  const at = name.indexOf(' (');
  return at < 0 ? [name] : [name.slice(0, at), name.slice(at + 1)];
}
