/** Returns the name of the first property that the object's JSON would have; empty if there is none. */
export function findFirstKey(object: object): string {
  for (const name in object) if (Reflect.get(object, name) !== undefined) return name;
  return '';
}
