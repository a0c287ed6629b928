import { describe, expect, test } from 'bun:test';
import { withEmptyOptions } from './contract.ts';

const schemas = { Name: { $ref: '#/components/schemas/Word' }, Word: { type: 'string', example: 'word' } };

/** Returns the changed parameter; it must be the same in every place where parameters may be declared. */
function changeParameter(parameter: object): unknown {
  const contract = withEmptyOptions({
    info: { title: 'a' },
    paths: { '/a': { parameters: [parameter], get: { summary: 'b', parameters: [parameter] } } },
    components: { schemas, parameters: { A: parameter } },
  });
  const { paths, components } = contract;
  const places = [paths['/a'].parameters[0], paths['/a'].get.parameters[0], components.parameters.A];
  for (const place of places) expect(place).toEqual(places[0]);
  expect([contract.info, components.schemas, paths['/a'].get.summary]).toEqual([
    { title: 'a' },
    schemas,
    'b',
  ]);
  return places[0];
}

describe('the example of an optional parameter', () => {
  test('moves into the description', () => {
    expect(
      changeParameter({
        name: 'a',
        in: 'header',
        description: 'A.',
        schema: { type: 'string' },
        example: '"1"',
      }),
    ).toEqual({
      name: 'a',
      in: 'header',
      description: 'A.\n\nFor example `"1"`.',
      schema: { type: 'string' },
    });
  });

  test.each([
    [
      { schema: { type: 'integer', examples: [3, 4] } },
      { schema: { type: 'integer' }, description: 'For example `3`.' },
    ],
    [
      { schema: { $ref: '#/components/schemas/Name' } },
      { schema: { type: 'string' }, description: 'For example `word`.' },
    ],
    [
      { schema: {}, examples: { one: { value: [1] } } },
      { schema: {}, description: 'For example `[1]`.' },
    ],
    [{ schema: { type: 'string' } }, { schema: { type: 'string' }, description: '' }],
  ])('is found in the parameter or its schema: %j', (parameter, expected) => {
    const place = { name: 'a', in: 'query' };
    expect(changeParameter({ ...place, ...parameter })).toEqual({ ...place, ...expected });
  });

  test.each([
    { $ref: '#/components/parameters/B' },
    { name: 'a', in: 'path', required: true, schema: { $ref: '#/components/schemas/Name' }, example: 'x' },
  ])('stays if the parameter is required or a reference: %j', (parameter) => {
    expect(changeParameter(parameter)).toEqual(parameter);
  });
});

test('withEmptyOptions leaves examples outside of parameters unchanged', () => {
  const contract = { paths: {}, components: { schemas: { A: { properties: { in: { example: 1 } } } } } };
  expect(withEmptyOptions(contract)).toEqual(contract);
});
