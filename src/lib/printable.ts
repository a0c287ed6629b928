/**
 * Makes a line from a file or a stored plan safe to print. A terminal would obey its control characters, and those that
 * reverse the direction of text, so they are written as `\u001b`.
 */
export const toPrintable = (line: string): string =>
  line.replace(
    /[\p{Cc}\p{Bidi_Control}]/gu,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
