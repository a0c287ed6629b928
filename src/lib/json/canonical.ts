/**
 * Returns a JSON value as canonical text (JSON Canonicalization Scheme, RFC 8785). Plans are stored in this form, so
 * equal bytes mean equal plans. Unlike the RFC, JavaScript puts members whose names are array indices first, in numeric
 * order. Prices by age and ZIP codes by county have such names. The order still depends only on the names.
 *
 * @param value a result of `JSON.parse`
 */
export function canonical(value: unknown): string {
  return JSON.stringify(sorted(value));
}

/** Returns the value with members in the order of UTF-16 code units, which `JSON.stringify` keeps. */
function sorted(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  // Only objects are left.
  const members = value as Readonly<Record<string, unknown>>;
  const names = Object.keys(members);
  if (names.length > fewMembers && isSortedLeaf(names, members)) return members;
  const copy: Record<string, unknown> = {};
  for (const name of sort(names)) {
    const member = sorted(members[name]);
    if (name === '__proto__') Object.defineProperty(copy, name, { value: member, enumerable: true });
    else copy[name] = member;
  }
  return copy;
}

const fewMembers = 16;

/** Whether an object has sorted names and no nested objects, and so needs no copy, such as a table of prices by age. */
function isSortedLeaf(names: readonly string[], members: Readonly<Record<string, unknown>>): boolean {
  return (
    names.every((name, index) => index === 0 || (names[index - 1] ?? '') < name) &&
    Object.values(members).every((member) => typeof member !== 'object')
  );
}

/** Objects of a plan have few members: insertion sort takes half the time of `sort`. */
function sort(names: string[]): string[] {
  if (names.length > fewMembers) return names.sort();
  for (let index = 1; index < names.length; index += 1) {
    const name = names[index] ?? '';
    let place = index;
    for (; place > 0 && (names[place - 1] ?? '') > name; place -= 1) names[place] = names[place - 1] ?? '';
    names[place] = name;
  }
  return names;
}
