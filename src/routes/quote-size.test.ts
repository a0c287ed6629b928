import { expect, test } from 'bun:test';
import contract from './generated/openapi.json' with { type: 'json' };
import { checkQuoteRequest } from './generated/validators.js';

/** Returns the longest value of a schema, so that properties added later count, too. */
function toLargest(schema) {
  if (schema.$ref) return toLargest(contract.components.schemas[schema.$ref.split('/').at(-1)]);
  if (schema.enum) return schema.enum.toSorted((a, b) => b.length - a.length)[0];
  switch (schema.type) {
    case 'object':
      return Object.fromEntries(
        Object.entries(schema.properties).map(([name, each]) => [name, toLargest(each)]),
      );
    case 'array':
      return Array.from({ length: schema.maxItems }, () => toLargest(schema.items));
    case 'string':
      return [...['😀', '1'].map((each) => each.repeat(schema.maxLength ?? 0)), '2027-12-31'].find((text) =>
        new RegExp(schema.pattern ?? '', 'u').test(text),
      );
    case 'number':
      return (schema.maximum ?? 1e9) - 1 / 3;
    default:
      return schema.type === 'integer' ? schema.maximum : false;
  }
}

test('the largest valid quote takes less than half of the body limit when indented, and still fits when escaped', () => {
  const { content, 'x-max-bytes': maxBytes } = contract.paths['/v1/quotes'].post.requestBody;
  const quote = toLargest(content['application/json'].schema);
  expect(checkQuoteRequest(quote)).toEqual([]);
  // The limits for care and drugs are those of the whole household (`findQuoteFaults`).
  for (const list of quote.people.flatMap(({ care, drugs }) => [care, drugs]))
    list.length = Math.ceil(list.length / quote.people.length);

  const text = JSON.stringify(quote, null, 4).replaceAll('\n', '\r\n');
  expect(Buffer.byteLength(text)).toBeLessThan(maxBytes / 2);
  // Python's `json.dumps` escapes everything but ASCII.
  expect(text.replaceAll('😀', '\\ud83d\\ude00').length).toBeLessThan(maxBytes);
});
