import { describe, expect, test } from 'bun:test';
import { expectLinearTime } from '../../../test/support/linear-time.ts';
import { findJsonFault, findRepeatedName } from './parse.ts';

/** Returns `line:column problem`; undefined if the text is valid. */
function describeFault(text: string): string | undefined {
  const fault = findJsonFault(text);
  return fault && `${fault.line}:${fault.column} ${fault.problem}`;
}

describe('finds the first fault', () => {
  test.each([
    ['{"a":1,}', '1:8 expected a property name in double quotes'],
    ['{\n  "a": 1\n  "b": 2\n}', '3:3 expected a comma'],
    ['{"a": 1,\r\n "b" 2}', '2:6 expected a colon'],
    ["{'a': 1}", '1:2 this is not valid JSON'],
    ['{"a": NaN}', '1:7 this is not valid JSON'],
    ['[1,\n2,\n]', '3:1 expected a value'],
    ['{"a": // no\n1}', '1:7 comments are not allowed'],
    ['{"a": 01}', '1:8 expected a comma'],
    ['[1.]', '1:2 a number is incomplete'],
    ['{"a": "x\ny"}', '1:7 a string has no closing quote'],
    ['{"a": "x\u0001y"}', '1:7 control characters in a string must be escaped'],
    ['{"a": "\\x"}', '1:7 the escape sequence is invalid'],
    ['{"a": "\\u12g4"}', '1:7 the escape sequence is invalid'],
    ['{"a": "x', '1:7 a string has no closing quote'],
    ['{"a": 1', '1:8 a closing } is missing'],
    ['{"a": [1, 2', '1:12 a closing ] is missing'],
    ['{"a":1}\n{"a":2}', '2:1 there is unexpected text after the value'],
  ])('in %j', (text, expected) => {
    expect(describeFault(text)).toBe(expected);
  });

  test('and whether a complete value precedes it', () => {
    expect(findJsonFault('{} {}')?.isAfterValue).toBe(true);
    expect(findJsonFault('[{} {}]')?.isAfterValue).toBe(false);
  });
});

test('agrees with JSON.parse on what is valid', () => {
  const valid = JSON.stringify(
    { a: [1.5e-3, -0, true, null, 'é\u{1F600}\\"\n'], b: { c: [] }, d: {} },
    null,
    2,
  );
  expect(describeFault(valid)).toBeUndefined();
  let rejected = 0;
  for (let at = 0; at < valid.length; at += 1) {
    for (const inserted of ['', '"', '\\', ',', '}', ']', '0', 'e', '\n', 'u']) {
      const text = valid.slice(0, at) + inserted + valid.slice(inserted === '' ? at + 1 : at);
      const isValid = isJson(text);
      if (!isValid) rejected += 1;
      expect([text, describeFault(text) === undefined]).toEqual([text, isValid]);
    }
  }
  expect(rejected).toBeGreaterThan(500);
});

test('finds the first fault of a long text in linear time', () => {
  expectLinearTime(() => {
    expect(describeFault('[},'.repeat(300_000))).toBe('1:2 expected a value');
    expect(describeFault(`"${'\\u0000'.repeat(200_000)}`)).toContain('closing quote');
    expect(describeFault(`[${'\n1,'.repeat(300_000)}x]`)).toStartWith('300001:3 ');
  });
});

describe('finds the first repeated name', () => {
  function describeRepeated(text: string): string | undefined {
    const fault = findRepeatedName(text, JSON.parse(text));
    return fault && `${fault.line}:${fault.column}`;
  }

  test.each([
    ['{"copay":0,"copay":175}', '1:12'],
    ['{"a":{"b":1,\n "b":2}}', '2:2'],
    ['[{"a":1},{"a":1,"\\u0061":2}]', '1:17'],
    ['{"a":{"b":1},"a":2}', '1:14'],
    ['{"a":1,"a" :2}', '1:8'],
    ['{"a":1,"a"\t:2}', '1:8'],
    ['{"a":1,"a"\n:2}', '1:8'],
    ['{"a":1,"a"\r:2}', '1:8'],
    ['{"__proto__":1,"__proto__":2}', '1:16'],
    ['{"a":1,"a":{"b":1,"b":2}}', '1:8'],
  ])('in %j', (text, expected) => {
    expect(describeRepeated(text)).toBe(expected);
  });

  test.each([
    '{"a":{"a":1},"b":[{"a":1},{"a":1}]}',
    '{"a:\\":":"12:30 \\\\","b":":"}',
    '{"__proto__":{"a":1}}',
    '1',
  ])('and none in %s', (text) => {
    expect(describeRepeated(text)).toBeUndefined();
  });
});

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
