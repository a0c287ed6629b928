/** Changes to Ajv's output for which it has no option. None changes what a validator accepts or reports. */

/** Ajv copies all earlier errors for each invalid part. This is quadratic, and a client may send many invalid parts. */
export function appendInPlace(code: string): string {
  return code.replaceAll(/vErrors\.concat\(([\w$.]+)\)/g, 'append(vErrors, $1)');
}

/**
 * Ajv counts the characters of every text. Often the number of code units is enough: a text has at most as many
 * characters as code units, and at least half as many.
 */
export function skipCounting(code: string): string {
  return code
    .replaceAll(/if\((func\d+)\((data\d*)\) > (\d+)\)/g, 'if($2.length > $3 && $1($2) > $3)')
    .replaceAll(
      /if\((func\d+)\((data\d*)\) < (\d+)\)/g,
      (_, count: string, data: string, min: string) =>
        `if(${data}.length < ${2 * Number(min)} && ${count}(${data}) < ${min})`,
    );
}

/** Ajv adds an error in seven lines, with a `schemaPath` that no message uses. `errors` is the length of `vErrors`. */
export function shortenErrors(code: string): string {
  return code.replaceAll(
    /^const (err\d+) = (.+);\nif\(vErrors === null\)\{\nvErrors = \[\1\];\n\}\nelse \{\nvErrors\.push\(\1\);\n\}\nerrors\+\+;$/gm,
    (_, _name: string, error: string) =>
      `errors = (vErrors ??= []).push(${error.replace(/,schemaPath:"(?:[^"\\]|\\.)*"(?=,keyword:)/, '')});`,
  );
}
