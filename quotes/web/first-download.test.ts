import { expect, test } from 'bun:test';
import { gzipSync } from 'node:zlib';
import { withChunks } from '../../src/lib/module-preloads.ts';
import { oldestBrowsers } from '../../web/browsers.ts';
import { build } from '../../web/build.ts';

test('the files that browsers load at once are few and small', async () => {
  const files = await build();
  const first = ['style.css', ...withChunks(files, ['main.js'])];
  expect(first.length).toBe(3);
  expect(gzipSync(files['prefetch.js']).length).toBeLessThan(3_000);
  expect(gzipSync(first.map((name) => files[name]).join('')).length).toBeLessThan(75_000);
});

test.each(Object.entries(oldestBrowsers))(
  'the manual of the finder names %s %p',
  async (browser, version) => {
    const manual = await Bun.file('quotes/docs/site/finder.md').text();
    expect(manual.toLowerCase()).toContain(`${browser} ${version}`);
  },
);
