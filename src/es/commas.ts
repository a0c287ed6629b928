/** The rule for commas in numbers. The analyzers use these patterns, too, so they must mean the same in Java. */

/**
 * Matches a comma that may separate thousands. The search box treats every such comma as a thousands separator, and so
 * finds 1500 in "$1,500,80%".
 */
export const thousandsComma = /,(?<=\d,)(?=\d{3}(?!\d))/g;

/**
 * Asserts that the comma is in a number below one trillion, such as "2,500", and not in a list, such as "10,50,100".
 * Java allows no repeated group in a lookbehind.
 */
const inOneNumber = /(?<=(?<!\d,?)\d{1,3},(?:\d{3},)?(?:\d{3},)?)(?=\d{3}(?:,\d{3}){0,2}(?!,?\d))/;

/**
 * Asserts that the digits around the comma do not look like three-digit codes. "750,751,752" may be a number or a list
 * of codes. Only a dollar sign or a round second group tells that it is a number.
 */
const unlikeCodes = /(?<!(?<![$\d]|\d,)\d{3},(?!\d00)(?:\d{3},)?(?:\d{3},)?)/;

/** The commas that the default analyzer removes. At any other, it indexes the digits both joined and in groups. */
export const certainThousandsComma = new RegExp(
  thousandsComma.source + inOneNumber.source + unlikeCodes.source,
);
