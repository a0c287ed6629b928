/** What the response to a search says about the search itself. */
export interface SearchAdvice {
  /** Why a part of the search can have no effect, and what to write instead. From `Search-Advice` or `Warning`. */
  readonly advice: readonly string[];
}

/** Reads the advice from the response to a search. A header that is absent gives an empty list. */
export function readAdvice({ headers }: Pick<Response, 'headers'>): SearchAdvice {
  // Within a string, a backslash comes before each quotation mark and backslash (RFC 9651 §3.3.3).
  const strings = (headers.get('search-advice') ?? '').matchAll(/"((?:[^"\\]|\\.)*)"?/g);
  // Under `/v1/elastic`, advice comes in the `Warning` header. A proxy's warnings name another agent than `planbase`.
  const warnings = (headers.get('warning') ?? '').matchAll(/299 planbase "([^"]*)"/g);
  return {
    advice: Array.from([...strings, ...warnings], ([, text = '']) => text.replaceAll(/\\(.)/g, '$1')),
  };
}
