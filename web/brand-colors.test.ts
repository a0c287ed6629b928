import { expect, test } from 'bun:test';
import fc from 'fast-check';
import { toBrandColors } from './brand-colors.ts';

const css = await Bun.file(new URL('./ui/base.css', import.meta.url)).text();
const [defaults, dark] = css
  .split('}', 2)
  .map((rule) =>
    Object.fromEntries([...rule.matchAll(/(--[\w-]+): ([^;]+);/g)].map((found) => found.slice(1))),
  );

/** Knows the forms of color that `base.css` uses. */
function resolve(value: string, variables: Record<string, string>, isDark: boolean): number[] {
  const next = (text = '') => resolve(text, variables, isDark);
  const [, first, percent, second] = /^color-mix\(in srgb, (.+) (\d+)%, (.+)\)$/.exec(value) ?? [];
  if (first)
    return next(second).map((each, at) => each + (((next(first)[at] ?? 0) - each) * Number(percent)) / 100);
  const [, name] = /^var\((.+)\)$/.exec(value) ?? [];
  if (name) return next((isDark && dark[name]) || variables[name]);
  const channels = Bun.color(value, '[rgb]');
  if (channels === null) throw new Error(`"${value}" is no color.`);
  return channels;
}

const toLuminance = (channels: number[]) =>
  channels
    .map((each) => (each <= 10 ? each / 3294.6 : ((each / 255 + 0.055) / 1.055) ** 2.4))
    .reduce((sum, each, at) => sum + each * ([0.2126, 0.7152, 0.0722][at] ?? 0), 0);

const pairs = [
  ...['ink', 'soft', 'accent', 'warn'].flatMap((text) =>
    ['page', 'card', 'tint', 'warn-tint'].map((ground) => [text, ground]),
  ),
  ...['bronze', 'silver', 'gold', 'platinum'].map((level) => [level, `${level}-tint`]),
  ['on-accent', 'accent'],
  ['on-deep', 'deep'],
  ['soft-on-deep', 'deep'],
];

const listFaint = (variables: Record<string, string>) =>
  [false, true].flatMap((isDark) =>
    pairs.filter((pair) => {
      const both = pair.map((name) => toLuminance(resolve(`var(--${name})`, variables, isDark)) + 0.05);
      return Math.max(...both) / Math.min(...both) < 4.5;
    }),
  );

test('every text is readable on its ground, in light and dark, with any color or none', () => {
  expect(listFaint(defaults)).toEqual([]);
  expect(Object.keys(defaults)).toEqual(expect.arrayContaining(Object.keys(toBrandColors('#000000'))));
  const channel = fc.oneof(fc.constantFrom(0, 255), fc.nat(255));
  fc.assert(
    fc.property(channel, channel, channel, (...channels) => {
      const color = `#${Buffer.from(channels).toString('hex')}`;
      expect(listFaint({ ...defaults, ...toBrandColors(color) })).toEqual([]);
    }),
    { numRuns: 500 },
  );
});

test('a color that is readable stays, and another keeps its hue', () => {
  expect(toBrandColors('#1d4ed8')['--brand-on-light']).toBe('#1d4ed8');
  expect(toBrandColors('#ffff00')).toMatchObject({
    '--brand-on-light': expect.stringMatching(/^#(6.)\1(00)$/),
    '--brand-on-dark': '#ffff00',
  });
});
