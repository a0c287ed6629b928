import { expect, test } from 'bun:test';
import { gzipSync } from 'node:zlib';
import { splitMembers } from './gzip-members.ts';

test.each([1, 7, 10, 11, 1_000])('joined gzip files are told apart in chunks of %d bytes', async (size) => {
  const files = [gzipSync('a,b\n'), gzipSync(''), gzipSync('c,d\n'.repeat(99), { level: 9 })];
  const joined = Buffer.concat(files);
  async function* read() {
    for (let at = 0; at < joined.length; at += size) yield joined.subarray(at, at + size);
  }
  const found = [];
  for await (const member of splitMembers(read())) found.push(Buffer.concat(await Array.fromAsync(member)));
  expect(found).toEqual(files);
});
