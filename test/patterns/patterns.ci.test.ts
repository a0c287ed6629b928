import { describe, expect, test } from 'bun:test';
// The checker in plain JavaScript. The main entry of the package would start a worker or another program.
import { checkSync } from 'recheck/lib/browser.js';
import ts from 'typescript';
import { quantity } from '../../quotes/rules/drugs/strength.ts';
import { certainThousandsComma } from '../../src/es/commas.ts';
import { expectLinearTime } from '../support/linear-time.ts';
import { type FoundPattern, findPatterns, findPatternsIn } from './find.ts';

/*
 * Any text may come from a client, so every regular expression of the service must take linear time. `recheck` proves
 * this with an automaton if possible. Otherwise (a look-ahead, too many states) the expression is timed on texts that
 * are built to cause backtracking: for texts of this length, that takes minutes.
 */

const proofTimeoutMs = 3_000;
/** The longest text that a body may hold. */
const maxLength = 1_048_576;
/**
 * The formats `uri` and `uri-reference` check `type`, `instance` and `Location` of answers, which the service writes
 * itself; a test below asserts that no request has them.
 */
const maxUriLength = 8_192;
const isUri = (source: string) => source.startsWith('^(?:[a-z][a-z0-9+\\-.]*:)');
const { patterns, dynamic } = await findPatterns();
const contract = await Bun.file(new URL('../../src/routes/generated/openapi.json', import.meta.url)).json();

function prove({
  source,
  flags,
}: Pick<FoundPattern, 'source' | 'flags'>): 'linear' | 'vulnerable' | 'unknown' {
  const { status } = checkSync(source, flags, { checker: 'automaton', timeout: proofTimeoutMs });
  return status === 'safe' ? 'linear' : status;
}

/** Yields long runs of text that the expression may match in several ways, with an end that does not match. */
function* worstCases(source: string): Generator<string> {
  const length = isUri(source) ? maxUriLength : maxLength;
  const characters = [...new Set(['a', '0', ' ', '.', ...(source.match(/[!-~]/g) ?? [])])].slice(0, 24);
  const pieces = [...characters, ...characters.map((one, index) => one + characters.at(index - 1))];
  for (const prefix of ['', '.', 'a:', '//']) {
    for (const piece of pieces) {
      const run = piece.repeat(Math.floor(length / piece.length));
      yield `${prefix}${run}\0`;
    }
  }
}

const composed = { source: quantity.source, flags: quantity.flags, at: 'quotes/rules/drugs/strength.ts' };
const comma = { source: certainThousandsComma.source, flags: '', at: 'src/es/commas.ts' };
const distinct = new Map([...patterns, composed, comma].map((one) => [`/${one.source}/${one.flags}`, one]));

describe('every regular expression takes linear time', () => {
  test.each([...distinct.values()].map((one) => [one.at, one] as const))(
    '%s',
    (_at, pattern) => {
      const proof = prove(pattern);
      expect(proof).not.toBe('vulnerable');
      if (proof !== 'unknown') return;
      const expression = new RegExp(pattern.source, pattern.flags);
      for (const text of worstCases(pattern.source)) {
        expression.lastIndex = 0;
        expectLinearTime(() => expression.test(text));
      }
    },
    600_000,
  );

  test('and only the known ones are built at run time', () => {
    // The format `regex` of ajv-formats: it is bundled, but no schema uses it.
    expect(dynamic.toSorted()).toEqual([
      `${composed.at} in no function`,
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
