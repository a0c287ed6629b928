import { describe, expect, test } from 'bun:test';
import ts from 'typescript';
import { certainThousandsComma } from '../../src/es/commas.ts';
import { findPatterns, findPatternsIn } from './find.ts';
import { prove, testLinearTime } from './prove.ts';

// In clients, a slow expression would stop only whoever has typed the text or opened the file.
const { patterns, dynamic } = await findPatterns('{src,files}', /^files\/(?:sheets|plans|columns)\//);
const contract = await Bun.file(new URL('../../src/routes/generated/openapi.json', import.meta.url)).json();

const comma = { source: certainThousandsComma.source, flags: '', at: 'src/es/commas.ts' };

describe('every regular expression takes linear time', () => {
  testLinearTime([...patterns, comma]);

  test('and only the known ones are built at run time', () => {
    // The format `regex` of ajv-formats: it is bundled, but no schema uses it.
    expect(dynamic.toSorted()).toEqual([
      `${comma.at} in no function`,
      // It refuses a pattern with unbounded repetition.
      'src/es/phrases/phrase.ts in compile',
      // It takes only the contract's patterns, which the validators have, too.
      'src/handlers/compiler/impossible-values.ts in allows',
      // The validator of the compiler's input has the same pattern.
      'src/handlers/compiler/resolve-path.ts in no function',
      'src/routes/generated/validators.js in regex',
    ]);
  });
});

test('no part of a request has the format `uri`', () => {
  const inputs: unknown[] = [];
  JSON.stringify(contract, (key, value) => {
    if (key === 'parameters' || key === 'requestBody') inputs.push(value);
    return value;
  });
  const names = new Set<string>();
  const checkFormats = (value: unknown): void => {
    JSON.stringify(value, (key, inner) => {
      if (key === 'format') expect(inner).not.toStartWith('uri');
      if (key !== '$ref' || names.has(inner)) return inner;
      names.add(inner);
      checkFormats(
        inner
          .slice(2)
          .split('/')
          .reduce((at: Record<string, unknown>, step: string) => at[step], contract),
      );
      return inner;
    });
  };
  checkFormats(inputs);
  expect(names).toContain('#/components/schemas/PlanInput');
});

describe('the search for patterns', () => {
  const find = (text: string) =>
    findPatternsIn(ts.createSourceFile('x.ts', text, ts.ScriptTarget.Latest, true), 'x.ts');

  test('finds literals, calls, and patterns of the contract', () => {
    expect(find('const a = /x+/giu;\nf(new RegExp("y", "u"), RegExp(`z`));')).toEqual({
      patterns: [
        { source: 'x+', flags: 'giu', at: 'x.ts:1' },
        { source: 'y', flags: 'u', at: 'x.ts:2' },
        { source: 'z', flags: '', at: 'x.ts:2' },
      ],
      dynamic: [],
    });
    expect(patterns.map(({ source }) => source)).toContain('^(?:/(?:[^~/]|~[01])*)*$');
  });

  test('reports functions that build a pattern at run time', () => {
    expect(find('function make(x: string) { return new RegExp(x + "$"); }').dynamic).toEqual([
      'x.ts in make',
    ]);
  });

  test('ignores formats that no schema uses', () => {
    const table = 'exports.fullFormats = { uri: /u/, email: /e/ };';
    expect(find(`${table} const used = all().fullFormats.uri;`).patterns).toMatchObject([{ source: 'u' }]);
  });
});

test.each([
  ['^[a-z]+/[a-z]+\\s*((?:;\\s*(?:[a-z]+=[a-z]+)?\\s*)*)$', ''],
  ['[ \\t]*"?([^";]*?)"?[ \\t]*$', ''],
  ['^(?:a+)+$', 'u'],
])('the checker reports %s as vulnerable', (source, flags) => {
  expect(prove({ source, flags })).toBe('vulnerable');
});
