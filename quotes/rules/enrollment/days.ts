/** A day of the calendar, as `2027-01-15`. Days compare as text. */
export type Day = string;

const dayMs = 86_400_000;

const toDay = (time: number): Day => new Date(time).toISOString().slice(0, 10);

export const toYear = (day: Day): number => Number(day.slice(0, 4));

export const addDays = (day: Day, days: number): Day => toDay(Date.parse(day) + days * dayMs);

export const countDays = (from: Day, to: Day): number => (Date.parse(to) - Date.parse(from)) / dayMs;

/** Returns the first day of the next month. */
export const toNextMonth = (day: Day): Day => toDay(Date.UTC(toYear(day), Number(day.slice(5, 7))));

/** The year that people shop for. From October on, that is the next one. */
export const findShoppingYear = (now: Date): number => now.getFullYear() + (now.getMonth() >= 9 ? 1 : 0);
