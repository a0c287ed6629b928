import { afterAll, expect, test } from 'bun:test';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readSiteConfig } from './site.ts';

const folder = mkdtempSync(join(tmpdir(), 'site-'));
afterAll(() => rmSync(folder, { recursive: true }));
await Bun.write(join(folder, 'logo.svg'), '<svg/>');
await Bun.write(join(folder, 'large.png'), new Uint8Array(40_000));

async function read(content) {
  const path = join(folder, 'site.json');
  await Bun.write(path, typeof content === 'string' ? content : JSON.stringify(content));
  return readSiteConfig(path);
}

test('reads a file as Notepad saves it, with the logo next to it', async () => {
  const site = {
    name: 'Bayou Help',
    color: '#1d4ed8',
    phone: '(713) 555-0100',
    enrollUrl: 'https://help.example/',
    shoppersOnly: true,
  };
  expect(await read(`\uFEFF${JSON.stringify({ ...site, logo: 'logo.svg' })}\r\n`)).toEqual({
    ...site,
    logo: `data:image/svg+xml;base64,${btoa('<svg/>')}`,
  });
});

test("a site's configuration accepts even a bright color, and normalizes it", async () => {
  expect((await read({ color: '#FF0' })).color).toBe('#ffff00');
});

test.each([
  ['{"name": ', 'cannot be used'],
  ['[]', 'must be a JSON object'],
  [{ colour: '#123456', phone: 7135550100 }, /"colour" is none of name, .*; phone must be a phone number/],
  [{ enrollUrl: 'javascript:alert(1)' }, 'enrollUrl must be a URL'],
  [{ logo: 'https://help.example/logo.png' }, 'logo must be the path of'],
  [{ shoppersOnly: 'yes' }, 'shoppersOnly must be true or false'],
  [{ logo: 'missing.png' }, 'missing.png'],
  [{ logo: 'large.png' }, 'larger than 32 KiB'],
])('names the mistake in the site configuration %j', async (content, message) => {
  await expect(read(content)).rejects.toThrow(message);
});
