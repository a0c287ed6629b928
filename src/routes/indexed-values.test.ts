import { expect, test } from 'bun:test';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import contract from './generated/openapi.json' with { type: 'json' };

/*
 * The index must accept every value that the contract accepts, and store it unchanged: a document that it rejects
 * could never be found. The suite `extremes` sends the accepted values to a real index.
 */

const ajv = new Ajv2020({ strict: false, validateSchema: false });
addFormats.default(ajv);
ajv.addSchema(contract, 'contract');

const { schemas } = contract.components;

/** Returns the schemas of all properties that become a field of one of these types. */
function listFields(...types: string[]) {
  return Object.entries(schemas).flatMap(([name, { properties = {} }]) =>
    Object.entries(properties)
      .filter(([, schema]) => {
        const index = schema['x-index'] ?? schemas[schema.$ref?.split('/').at(-1)]?.['x-index'];
        return types.includes(index?.type);
      })
      .map(([property]) => `contract#/components/schemas/${name}/properties/${property}`),
  );
}
const accepts = ($ref: string, value: string) => ajv.validate({ $ref }, value);

test('indexed text fields refuse lone surrogates, except exclusions and notes', () => {
  const fields = listFields('keyword', 'text');
  expect(fields.length).toBeGreaterThan(10);
  // Stored plans may have such text in these properties, so `planDocuments` repairs their text instead.
  const repaired = ['exclusions', 'notes'].map(
    (name) => `contract#/components/schemas/Benefit/properties/${name}`,
  );
  expect(fields.filter((field) => accepts(field, '\uD800') || accepts(field, 'a\uDFFFb'))).toEqual(repaired);
});

test('indexed date fields accept only days that exist, from year 1 to 9999', () => {
  const fields = listFields('date');
  expect(fields.length).toBeGreaterThan(2);
  const invalid = [
    '0000-01-01',
    '1900-02-29',
    '2023-02-29',
    '2024-02-30',
    '2024-04-31',
    '2024-13-01',
    '2024-01-00',
  ];
  const unusual = [
    '',
    '2024-02',
    '2024-02-29\n',
    '2024-02-29T00:00:00Z',
    '24-02-29',
    '\u0662024-02-29',
    '10000-01-01',
  ];
  for (const field of fields) {
    expect([...invalid, ...unusual].filter((day) => accepts(field, day))).toEqual([]);
    expect(accepts(field, '2024-02-29')).toBe(true);
  }
});
