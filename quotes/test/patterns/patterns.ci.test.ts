import { describe, expect, test } from 'bun:test';
import { findPatterns } from '../../../test/patterns/find.ts';
import { testLinearTime } from '../../../test/patterns/prove.ts';
import { quantity } from '../../rules/drugs/strength.ts';

/** In clients and tools, a slow expression would stop only whoever has typed the text or opened the file. */
const outsideService = /^quotes\/(?:cli|web|comparison|people-files|plan-files|test|workshop)\//;
const { patterns, dynamic } = await findPatterns('quotes', outsideService);
const composed = { source: quantity.source, flags: quantity.flags, at: 'quotes/rules/drugs/strength.ts' };

describe('every regular expression takes linear time', () => {
  testLinearTime([...patterns, composed]);

  test('and only the known ones are built at run time', () => {
    expect(dynamic).toEqual([`${composed.at} in no function`]);
  });
});
