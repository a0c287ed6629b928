/** Converts a date of the contract to `yyyy-MM-dd`, the one spelling that all date fields of the index take. */
export const toIso = (date: string): string => date.replace(/^(\d\d-\d\d)-(\d{4})$/, '$2-$1');

/** Converts a date of the contract to days since 1970. */
export function toDay(date: string): number {
  return Date.parse(`${toIso(date)}T00:00:00Z`) / 86_400_000;
}

/** Converts days since 1970 to `yyyy-MM-dd`. */
export const toDate = (day: number): string => new Date(day * 86_400_000).toISOString().slice(0, 10);
