/** The type checker keeps our own code to ES2023. This reads the finished page, so it also covers dependencies and web APIs. */
import { expect, test } from 'bun:test';
import data from '@mdn/browser-compat-data' with { type: 'json' };
import { readPage } from '../src/lib/read-page.ts';
import { root } from '../src/lib/terminal/program.ts';
import { newestSelector, oldestBrowsers } from './browsers.ts';
import { listTooNewInScript } from './too-new/scripts.fixture.ts';
import { listTooNewInStyles } from './too-new/styles.fixture.ts';
import { findFirstVersion } from './too-new/support.fixture.ts';

const read = (path: string) => Bun.file(new URL(path, import.meta.url)).text();

test.each([
  ['new Float16Array(); requestIdleCallback(a)', ['Float16Array', 'requestIdleCallback']],
  ['AbortSignal.any(a); b.toHex(); c.toSorted()', ['.toHex', 'AbortSignal.any']],
  ['if (URL.parse(a)) b()', ['URL.parse']],
  ['if (URL.parse) a(); URL.parse(b)', ['URL.parse']],
  ['URL.parse ? URL.parse(a) : b; c.toHex?.()', []],
  ['class A { take() {} }; a.take()', []],
])('the check of scripts finds in %p: %j', (script, names) => {
  expect(listTooNewInScript(script)).toEqual(names);
});

test.each([
  ['a { --ink: light-dark(#000, #fff); width: 1rcap }', ['light-dark()', 'rcap']],
  ['a { text-decoration: underline 1px }', ['text-decoration as a shorthand']],
  ['@starting-style { :popover-open { & b { top: 0 } } }', [':popover-open', '@starting-style', 'nesting']],
  ['a { align-items: anchor-center }', ['align-items: anchor-center']],
  ['@supports (top: 0) { a { zoom: 2 } }', ['zoom']],
  ['@supports (zoom: 1) { a { zoom: 2 } }', []],
  ['a { backdrop-filter: blur(0) }', ['backdrop-filter']],
  ['a { -webkit-backdrop-filter: blur(0); backdrop-filter: blur(0) }', []],
])('the check of styles finds in %p: %j', (styles, names) => {
  expect(listTooNewInStyles(styles)).toEqual(names);
});

test('both checks refuse newer syntax', () => {
  expect(() => listTooNewInScript('/a/v')).toThrow(SyntaxError);
  expect(() => listTooNewInStyles('a { b { top: 0 } }')).toThrow();
});

const bundles = await readPage();
test.each(Object.keys(bundles))('%s works in the oldest browsers', (name) => {
  expect((name.endsWith('.css') ? listTooNewInStyles : listTooNewInScript)(bundles[name])).toEqual([]);
});

// Scripts carry some of them as text.
const sheets = ['web', 'quotes/web']
  .flatMap((folder) => [...new Bun.Glob(`${folder}/**/*.css`).scanSync(root)])
  .filter((path) => !path.startsWith('web/generated'));
test.each(sheets)('the source %s works in the oldest browsers', async (path) => {
  expect(listTooNewInStyles(await read(`../${path}`))).toEqual([]);
});

test.each(Object.entries(oldestBrowsers))(
  'the page starts in %s from %p, as the notice and the manual say',
  async (browser, version) => {
    const parts = [...newestSelector.matchAll(/:([\w-]+)/g)].map(([, name]) => data.css.selectors[name]);
    expect(Math.max(...parts.map((part) => findFirstVersion(part, browser)))).toBe(version);
    for (const path of ['../add-on/web/index.html', import.meta.resolve('#add-on/web/index.html')])
      expect((await read(path)).toLowerCase()).toContain(`${browser} ${version}`);
  },
);
