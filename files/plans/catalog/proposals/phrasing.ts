/** Quotes a sheet's texts in a question, which must stay short whatever the sheet has. */

const maxQuotedLength = 60;

export const quote = (text: string): string =>
  `"${text.length > maxQuotedLength ? `${text.slice(0, maxQuotedLength)}…` : text}"`;

/** Returns `"A", "B", and 3 more`. */
export function listNames(names: readonly string[], maxNames = 8): string {
  const more = names.length > maxNames ? [`${names.length - maxNames} more`] : [];
  return new Intl.ListFormat('en-US').format([...names.slice(0, maxNames).map(quote), ...more]);
}

/** Returns `one; two; and 3 more`, for examples that may have commas. */
export function listExamples(examples: readonly string[], maxExamples = 5): string {
  const more = examples.length > maxExamples ? [`and ${examples.length - maxExamples} more`] : [];
  return [...examples.slice(0, maxExamples), ...more].join('; ');
}
