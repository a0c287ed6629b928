/** The body of `_msearch` has two lines for each search: a header, which may be blank, and the search itself. */
import { Failure } from '../../lib/failure.ts';
import { parseJson } from '../../lib/json/parse.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';

export const indexName = 'plans';

const maxSearches = 10;

/** Header options that are ignored, because they do not change the result. */
const ignoredOptions: readonly string[] = [
  'search_type',
  'preference',
  'request_cache',
  'ignore_unavailable',
  'allow_no_indices',
  'expand_wildcards',
];

export interface SearchLines {
  readonly header: JsonObject;
  readonly body: JsonObject;
}

/** Returns undefined unless the lines are a permitted number of pairs. */
function splitLines(text: string): string[] | undefined {
  // With too many lines, the limit of `split` leaves an odd number, which is refused below.
  const lines = text.trimEnd().split('\n', 2 * maxSearches + 1);
  return lines.length % 2 === 0 ? lines : undefined;
}

/** Returns how many searches the body could start. */
export const countSearches = (text: string): number => (splitLines(text)?.length ?? 0) / 2;

/** @throws {Failure} `malformed-body` */
export function readSearchLines(text: string): SearchLines[] {
  const lines = splitLines(text);
  if (lines === undefined) {
    throw new Failure(
      'malformed-body',
      `Send 1 to ${maxSearches} searches, each as two lines: {"index":"${indexName}"}, and then its body on one line.`,
    );
  }
  const searches: SearchLines[] = [];
  for (let index = 0; index < lines.length; index += 2) {
    const [header = '', body = ''] = lines.slice(index, index + 2);
    searches.push({
      header: header.trim() === '' ? {} : parseLine(header, index + 1),
      body: parseLine(body, index + 2),
    });
  }
  return searches;
}

function parseLine(line: string, number: number): JsonObject {
  const parsed = parseJson(Buffer.from(line), {
    notUtf8: 'It is not valid UTF-8.',
    invalid: (fault) =>
      fault === undefined ? 'It is not valid JSON.' : `At column ${fault.column}, ${fault.problem}.`,
    ambiguous: ({ column, problem }) => `At column ${column}, ${problem}.`,
  });
  const rule = `Line ${number} must be one JSON object.`;
  if ('detail' in parsed) throw new Failure('malformed-body', `${rule} ${parsed.detail}`);
  // The cast is safe because the value comes from `JSON.parse`.
  const value = parsed.value as Json;
  if (!isObject(value)) throw new Failure('malformed-body', rule);
  return value;
}

/** @throws {Failure} `malformed-body` if the header of a search names another index, or could change the result */
export function checkHeader({ index = indexName, ...options }: JsonObject): void {
  const remedy = `Write {"index":"${indexName}"} on the line before the search.`;
  if (![index].flat().every((name) => name === indexName))
    throw new Failure('malformed-body', `The only index is ${indexName}. ${remedy}`);
  const unknown = Object.keys(options).find((name) => !ignoredOptions.includes(name));
  if (unknown !== undefined)
    throw new Failure(
      'malformed-body',
      `The option ${JSON.stringify(unknown.slice(0, 50))} is not supported. ${remedy}`,
    );
}
