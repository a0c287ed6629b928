/**
 * A spreadsheet that opens a CSV file turns `004100` into 4100, and `1-2` into a date. An apostrophe in front prevents
 * that. It stays in the cell, also if the file is then saved as a workbook, so imports remove it from both formats.
 */

/** The letters that a number, a date, or a time can have. */
const lettersOfValues = /\b(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*|[ap]m?\b|\d[et]/gi;

const looksLikeValue = (text: string): boolean =>
  /^['\s]*(?:true|false)\s*$/i.test(text) ||
  (/\d/.test(text) && !/\p{L}/u.test(text.replaceAll(lettersOfValues, '')));

/**
 * Whether a text needs an apostrophe from this module. A formula such as `=1+1` in a CSV file does not, because the CSV
 * writer and reader add and remove that apostrophe themselves.
 */
const needsApostrophe = (text: string, isCsv: boolean): boolean =>
  /^'*[=+\-@\t\r]/.test(text) ? !isCsv : looksLikeValue(text);

export const removeApostrophe = (text: string, isCsv: boolean): string =>
  text.startsWith("'") && needsApostrophe(text.slice(1), isCsv) ? text.slice(1) : text;

/**
 * Protects a text from conversion by a spreadsheet. A workbook's cells have types, so there, only a text that already
 * begins with an apostrophe may need another.
 */
export const addApostrophe = (text: string, isCsv: boolean): string =>
  (isCsv || text.startsWith("'")) && needsApostrophe(text, isCsv) ? `'${text}` : text;
