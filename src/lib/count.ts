/**
 * Formats a count in English, such as `1 plan` or `1,200 plans`. The views for shoppers use translated messages
 * instead.
 */
export const count = (number: number, one: string, many = `${one}s`): string =>
  `${number.toLocaleString('en-US')} ${number === 1 ? one : many}`;
