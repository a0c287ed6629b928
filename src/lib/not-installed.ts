/** Explains why something is refused in a Planbase without the folder `quotes/`. The subject is singular. */
export const sayNeedsQuotes = (subject: string): string =>
  `${subject} needs quotes, which are not installed. Use a copy of Planbase that has the folder quotes/.`;
