/**
 * Matches a URL's user and password. As in URL parsers, the password ends at the last `@` before the path. A match
 * never extends past the end of a JSON string, so log lines stay valid.
 */
const credentials = /(:\/\/[^\s:/"]*):(?:[^\s/"\\]|\\.)+@/g;

/** Replaces the password of every URL in a text with `***`. For everything that is printed or logged. */
export function hidePasswords(text: string): string {
  return text.replace(credentials, '$1:***@');
}
