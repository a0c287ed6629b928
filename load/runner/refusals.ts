/** Options that k6 refuses before it starts, or that only k6 knows. */
export class InvalidOptions extends Error {}

/** Throws if there are properties that only k6 knows. */
export function rejectOthers(what: string, others: object): void {
  const names = Object.keys(others);
  if (names.length > 0)
    throw new InvalidOptions(`This runner does not know the ${what} ${names.join(', ')}. k6 may.`);
}
