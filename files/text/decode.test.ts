import { expect, test } from 'bun:test';
import { gzipSync } from 'node:zlib';
import { requireUtf8, toUtf8 } from './decode.ts';
import { EncodingError } from './encoding-question.ts';

/** Takes each character for one byte. */
const raw = (text: string) => Buffer.from(text, 'latin1');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

async function read(bytes: Uint8Array, encoding?: string, size = 65_536): Promise<string> {
  async function* chunks() {
    for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size);
  }
  return (await Array.fromAsync(requireUtf8(toUtf8(chunks(), encoding)))).join('');
}

const fail = (bytes: Uint8Array, size?: number) => read(bytes, undefined, size).catch((error) => error);
const listWords = async (bytes: Uint8Array) => (await fail(bytes)).question.readings.map(({ word }) => word);

test.each([
  ['UTF-8', Buffer.from('Niños –'), undefined],
  ['Windows-1252', raw('Ni\xf1os \x96'), 'windows-1252'],
  ['Mac Roman', raw('Ni\x96os \xd0'), 'macintosh'],
  ['gzipped Mac Roman', gzipSync(raw('Ni\x96os \xd0')), 'macintosh'],
  ['joined gzip files', Buffer.concat([gzipSync('Niños'), gzipSync(' –')]), undefined],
  ['UTF-16 without a mark', utf16('Niños –'), 'utf-16le'],
  ['marked UTF-16LE', utf16('\uFEFFNiños –'), undefined],
  ['marked UTF-16BE', utf16('\uFEFFNiños –').swap16(), undefined],
  ['marked UTF-8, whose mark outranks the named encoding', Buffer.from('\uFEFFNiños –'), 'macintosh'],
  ['marked UTF-16, whose mark outranks the named encoding', utf16('\uFEFFNiños –'), 'macintosh'],
])('reads %s in chunks of any size', async (_, bytes, encoding) => {
  for (const size of [1, 3, 100]) expect(await read(bytes, encoding, size)).toBe('Niños –');
});

test.each(['\n', '\r\n', '\r'])(
  'names the first line that is not in UTF-8, with the line end %j',
  async (end) => {
    const bytes = raw(['ID,Name', '', 'A,Gold', 'B,Jos\xe9', 'C,Ni\xf1os'].join(end));
    for (let size = 1; size <= bytes.length; size++) {
      const { question } = await fail(bytes, size);
      expect(question).toMatchObject({ line: 4, readings: [{ word: 'José' }, { word: 'JosÈ' }] });
    }
  },
);

test.each([
  ['a word', 'A,Ni\x96os Primero,5', ['Ni–os', 'Niños']],
  ['a word that ends the file', 'A,Jos\xe9', ['José', 'JosÈ']],
  ['a sign between its neighbors', 'A,Blue Gold \x96 HSA 500,5', ['Gold – HSA', 'Gold ñ HSA']],
  ['a later word, if the first is the same in both', 'A,Blue\xa9,Ni\x96os', ['Ni–os', 'Niños']],
  ['the only word, even if it is the same in both', 'A,Blue\xa9,5', ['Blue©', 'Blue©']],
  ['part of a long word', `${'a'.repeat(999)}\x96`, [`${'a'.repeat(20)}–`, `${'a'.repeat(20)}ñ`]],
])('shows %s as Windows and a Mac read it', async (_, text, words) => {
  expect(await listWords(raw(text))).toEqual(words);
});

test('refuses UTF-16 without a mark, and shows it in both byte orders', async () => {
  expect((await listWords(utf16('Plan ID,Name')))[0]).toBe('Plan ID');
  expect((await listWords(utf16('Plan ID,Name').swap16()))[1]).toBe('Plan ID');
  expect((await listWords(utf16('[\n  { "objectId": 1')))[0]).toBe('objectId');
  await expect(read(utf16('Plan ID,Name'), 'windows-1252')).rejects.toBeInstanceOf(EncodingError);
});

test.each([
  ['a byte order mark', raw('\xef\xbb\xbfa\nJos\xe9\n'), 'UTF-8, except for a character in line 2'],
  ['earlier UTF-8', raw('Ni\xc3\xb1os\nJos\xe9\n'), 'UTF-8, except for a character in line 2'],
  ['a NUL character', raw('abc\nd\0\n'), 'Line 2 has a NUL character'],
  ['half a character in UTF-16', utf16('\uFEFFabc').subarray(0, -1), 'not valid UTF-16LE'],
  ['the signature of a PDF', raw('%PDF-1.7 \xe2\xe3'), 'is a PDF'],
])('offers no encoding for a faulty file with %s, because none would read it', async (_, bytes, message) => {
  const error = await fail(bytes);
  expect(error.message).toContain(message);
  expect(error).not.toBeInstanceOf(EncodingError);
});
