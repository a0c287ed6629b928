/**
 * Copies plain data as `JSON.parse(JSON.stringify(value))` would, in a fraction of the time: the copy has no undefined
 * properties, and shares nothing with the original. Do not use it if property names come from users: one named
 * `__proto__` would set the copy's prototype.
 */
export function copyJson(value: unknown): unknown {
  // Adding 0 turns -0 into 0, as `JSON.stringify` does.
  if (typeof value === 'number') return Number.isFinite(value) ? value + 0 : null;
  if (typeof value !== 'object' || value === null) return value ?? null;
  if (Array.isArray(value)) return value.map(copyJson);
  const copy: Record<string, unknown> = {};
  for (const name in value) {
    // The cast is safe, because `name` is a key of this object.
    const item = value[name as keyof object];
    if (item !== undefined) copy[name] = copyJson(item);
  }
  return copy;
}
