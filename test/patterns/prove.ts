import { expect, test } from 'bun:test';
// The checker in plain JavaScript. The main entry of the package would start a worker or another program.
import { checkSync } from 'recheck/lib/browser.js';
import { expectLinearTime } from '../support/linear-time.ts';
import type { FoundPattern } from './find.ts';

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

export function prove({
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

/** Defines a test for each distinct expression. */
export function testLinearTime(patterns: readonly FoundPattern[]): void {
  const distinct = new Map(patterns.map((one) => [`/${one.source}/${one.flags}`, one]));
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
}
