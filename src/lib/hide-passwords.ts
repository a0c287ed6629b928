/** Like URL parsers, it ends the password at the last `@` before the path. It never leaves a JSON string. */
const credentials = /(:\/\/[^\s:/"]*):(?:[^\s/"\\]|\\.)+@/g;

/** Replaces the password of every URL in a text with `***`. For everything that is printed or logged. */
export function hidePasswords(text: string): string {
  return text.replace(credentials, '$1:***@');
}
