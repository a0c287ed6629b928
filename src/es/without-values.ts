/** How Elasticsearch and Lucene begin to quote a value that they cannot index. */
const quotation =
  /Preview of field's value|The prefix of the first immense term|For input string|failed to parse date field/;

/** Cuts the value out of the reason for a rejected document. It may be private, and reasons go to logs and dead letters. */
export function withoutValues(reason: string): string {
  const start = reason.search(quotation);
  return start < 0 ? reason : reason.slice(0, start).trimEnd();
}
