import { expect, test } from 'bun:test';
import {
  decodeChangeToken,
  decodeExportPosition,
  decodePosition,
  encodeExportPosition,
  encodePosition,
  entityTag,
  evaluate,
  readTags,
} from './revision-names.ts';

const revision = '1511222400000000';
const forms = [
  '"1511222400000000"',
  'W/"1511222400000000"',
  '"1511222400000000-gzip"',
  'W/"1511222400000000--br"',
];

test.each(forms)('%s names the revision, as a proxy may have changed the tag', (tag) => {
  expect(readTags(tag)).toEqual([revision]);
  expect(readTags(`"1", ${tag}`)).toEqual(['1', revision]);
  expect(evaluate({ 'if-match': tag }, revision)).toBe('whole');
  expect(evaluate({ 'if-none-match': tag }, revision)).toBe('not-modified');
  expect(evaluate({ 'if-match': tag }, '2')).toBe('failed');
});

test('a malformed entity tag matches no revision', () => {
  for (const tag of [`"${revision}-x"`, `"x${revision}"`, '"-gzip"', '""']) {
    expect(evaluate({ 'if-match': tag }, revision)).toBe('failed');
  }
  expect(readTags('*')).toBe('*');
  expect(readTags(undefined)).toBeUndefined();
  expect(readTags(entityTag(revision))).toEqual([revision]);
});

/** The pattern of tokens in the contract. */
const pattern = /^[A-Za-z0-9._~-]{1,2048}$/;

test.each([0, 1, 1_511_222_400_000_000, Number.MAX_SAFE_INTEGER])(
  'decodes the position %d as it was encoded',
  (at) => {
    expect(encodePosition(at)).toMatch(pattern);
    expect(decodePosition('since', encodePosition(at))).toBe(at);
    expect(decodeChangeToken(encodePosition(at))).toBe(String(at));
  },
);

test('decodes the position of an export as it was encoded', () => {
  const position = { head: '1511222400000000', after: '1511222300000000' };
  expect(encodeExportPosition(position)).toMatch(pattern);
  expect(decodeExportPosition('from', encodeExportPosition(position))).toEqual(position);
});

test.each(['a', '-1', '1e3', '1.0', '0x1', '', '12345678901234567', '1~2'])(
  'rejects the invalid position %j',
  (text) => {
    const malformed = expect.objectContaining({ code: 'malformed-parameter' });
    expect(() => decodePosition('since', text)).toThrow(malformed);
    expect(() => decodeChangeToken(text)).toThrow(malformed);
  },
);

test.each(['1', '1.2', '2.', '.1', '2.1.0', '2.a'])('rejects the invalid export position %j', (text) => {
  expect(() => decodeExportPosition('from', text)).toThrow(
    expect.objectContaining({ code: 'malformed-parameter' }),
  );
});
