import { expect, test } from 'bun:test';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { englishPo, fromEnglishPo, texts, writePo } from './catalog.fixture.ts';
import { catalogs, compileCatalog, writeTypes } from './catalog.ts';
import { english } from './english.ts';

const at = (name: string) => join(import.meta.dir, name);
const toEntry = (id: string, text = '', head = '') => `${head}\nmsgid "${id}"\nmsgstr "${text}"\n`;
const note = 'msgctxt "step.credit"';

test.each([
  [toEntry('Close'), '', '"Close" has no translation'],
  [toEntry('Close'), toEntry('Close'), '"Close" has no translation'],
  [toEntry('Close it'), toEntry('Close', 'Cerrar'), '"Close" is not in en.po'],
  [toEntry('Close'), toEntry('Close', 'Cerrar', '#, fuzzy'), 'changed after it was translated'],
  [toEntry('New', '', note), toEntry('Old', 'Viejo', note), '"step.credit" changed after it was translated'],
  [toEntry('Age {age}'), toEntry('Age {age}', 'Edad {edad}'), 'values age, but its translation has edad'],
  [toEntry('Age {age}'), toEntry('Age {age}', 'Edad {age'), 'is not a valid ICU message'],
  [toEntry('Close') + toEntry('Close'), toEntry('Close', 'Cerrar'), 'has the key of an earlier message'],
])('the build refuses a translation that does not match (%#)', (source, translated, fault) => {
  expect(() => compileCatalog(source, translated)).toThrow(fault);
});

test('the build refuses an English text that nobody would see', () => {
  expect(() => writeTypes(toEntry('Close', 'Shut'))).toThrow('Change its msgid');
});

test('the generated message types are up to date with en.po', async () => {
  const stored = await Bun.file(at('generated/types.ts')).text();
  expect(stored === writeTypes(englishPo) || 'run npm run generate').toBe(true);
});

test('each text is in use', async () => {
  const cwd = at('../../..');
  const paths = ['web', 'src/plan', 'files/checks', 'quotes/rules', 'quotes/web'].flatMap((folder) => [
    ...new Bun.Glob(`${folder}/**/*.{ts,tsx}`).scanSync({ cwd }),
  ]);
  const sources = paths
    .filter((path) => !/generated|\.test\./.test(path))
    .map((path) => Bun.file(join(cwd, path)).text());
  const source = (await Promise.all(sources)).join();
  expect(Object.keys(texts).filter((text) => !source.includes(`'${text}'`))).toEqual([]);
});

test.each([0, 1, 1234])('without Lingui, English texts read as ICU says, with a count of %d', (count) => {
  for (const text of Object.keys(texts)) {
    const names = [...text.matchAll(/\{(\w+)\}/g)].map(([, name]) => [name, `$& # {${name}}`]);
    const values = { ...Object.fromEntries(names), count };
    expect(english.text(text, values)).toBe(fromEnglishPo.text(text, values));
  }
});

test('a third language is one catalog and one line, and only its readers load it', async () => {
  const outdir = await mkdtemp(join(tmpdir(), 'planbase-language-'));
  try {
    const path = join(outdir, 'qps.po');
    await Bun.write(
      path,
      writePo((message) => `⟦${message}⟧`),
    );
    const line = `qps: { name: 'Pseudo', load: () => import(${JSON.stringify(path)}) },`;
    const list = (await Bun.file(at('languages.ts')).text()).replace(/^};$/m, `${line}\n};`);
    await Bun.build({
      entrypoints: [at('language.ts')],
      files: { [at('languages.ts')]: list },
      outdir,
      splitting: true,
      plugins: [catalogs],
    });
    const script = join(outdir, 'language.js');
    expect(await Bun.file(script).text()).not.toMatch(/⟦|\\u27e6|Cerrar/i);

    const page = await import(script);
    const listOffered = () => page.listOtherLanguages().map(([, { name }]) => name);
    expect(listOffered()).toEqual(expect.arrayContaining(['Español', 'Pseudo']));
    page.speak(await page.loadWords(page.chooseLanguage(['xx', 'QPS-ploc', 'en'])));
    expect(listOffered()).toEqual(expect.arrayContaining(['English', 'Español']));
    expect(listOffered()).not.toContain('Pseudo');
    expect([
      page.say.text('Close'),
      page.countPlans(2),
      page.toServiceName('ambulance'),
      page.say.price({ coinsurance: 0.2 }),
      page.say.assumption({ code: 'landscape-differs', values: { county: 'Harris County, TX' } }),
    ]).toEqual([
      '⟦Close⟧',
      '⟦2 plans⟧',
      '⟦Ambulance⟧',
      '⟦⟦20% coinsurance⟧⟧',
      expect.stringMatching(/^⟦Some plans or prices for ⟦Harris County, TX⟧/),
    ]);
  } finally {
    await rm(outdir, { recursive: true });
  }
});
