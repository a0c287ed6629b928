import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { openMarkets, ProblemError } from '../../packages/planbase-quotes/index.ts';
import { makeFolder } from '../support/at-end.ts';
import { buildPackage, planbase } from './support.ts';

const folder = makeFolder();
await planbase(folder, ['publish', 'site', '--examples']);

const runOnNode = await buildPackage(folder);
const readme = await Bun.file('packages/planbase-quotes/README.md').text();
const examples = [...readme.matchAll(/```[jt]s\n(.*?)```/gs)].map(([, code]) => code);

test("the README's examples run, and print what it says", async () => {
  const transpiler = new Bun.Transpiler({ loader: 'ts' });
  const [quote, drugs, errors] = await Promise.all(
    examples.map((code) => runOnNode(transpiler.transformSync(code))),
  );
  const [, detail] = /subsidy\?\.detail\); \/\/ (.*)/.exec(examples[0]);
  expect([quote.code, quote.output.split('\n')[0]]).toEqual([0, detail]);
  expect(quote.output).toContain('Bayou Lantern Silver 110.18 0');
  expect(drugs.output).toMatch(/^(\d+\n){3}$/);
  expect(errors.output).toMatch(/^422.*\/people\/0\/age/s);
});

test("the README's examples, and the exported types, compile under strict", async () => {
  const types = `import type { GroupQuote, GroupQuoteRequest, Markets, Problem, Quote, QuoteRequest } from 'planbase-quotes';
    export type All = [GroupQuote, GroupQuoteRequest, Markets['date'], Problem['status'], Quote, QuoteRequest];`;
  const files = [...examples, types].map((code, at) => [join(folder, `example-${at}.ts`), code]);
  for (const [path, code] of files) await Bun.write(path, code);
  const options = '--ignoreConfig --noEmit --strict --module nodenext --target es2022'.split(' ');
  const tsc = 'node_modules/@typescript/native/bin/tsc';
  const { exitCode, stdout } = await Bun.$`${tsc} ${options} ${files.map(([path]) => path)}`
    .nothrow()
    .quiet();
  expect([exitCode, String(stdout)]).toEqual([0, '']);
});

test('planbase-quotes reads a plan, searches drugs, lists the markets, and gives the credits', async () => {
  const markets = await openMarkets(join(folder, 'site'));
  const [{ objectId, planName }] = (await markets.quote({ zipCode: '77004', people: [{ age: 34 }] })).items;
  expect(await markets.plan(objectId)).toMatchObject({ objectId, planName, premiums: expect.any(Array) });
  expect((await markets.searchDrugs({ q: 'atorvastatn', limit: 1 })).items).toMatchObject([
    { name: expect.stringMatching(/^atorvastatin/i), isInexact: true },
  ]);
  expect((await markets.list()).items).toMatchObject([
    { state: 'TX', planYear: 2027 },
    { state: 'TX', planYear: 2026 },
  ]);
  expect(markets.credits.join()).toContain('GeoNames');
});

test("a refusal is a ProblemError with only the problem's properties", async () => {
  const markets = await openMarkets(join(folder, 'site'));
  const error = await markets.plan('none').catch((error) => error);
  expect([error instanceof ProblemError, error.name, error.status]).toEqual([true, 'ProblemError', 404]);
  expect(Object.keys(error).sort()).toEqual(['detail', 'status', 'title', 'type']);
  for (const request of [{}, { q: 'a', limit: 0 }, { q: 'a', limit: 101 }, { q: 'a', limt: 1 }])
    await expect(markets.searchDrugs(request)).rejects.toMatchObject({ status: 400 });
  for (const maxBytes of [-1, Number.NaN, '1'])
    await expect(openMarkets(folder, { maxBytes })).rejects.toThrow('maxBytes');
});

test('planbase-quotes returns plain JSON, which a caller can change without affecting later quotes', async () => {
  const markets = await openMarkets(join(folder, 'site'));
  const request = { zipCode: '77004', people: [{ age: 34 }], include: ['careYears'] };
  const answer = await markets.quote(request);
  const copy = JSON.parse(JSON.stringify(answer));
  expect(answer).toStrictEqual(copy);
  answer.careYears.length = 0;
  expect(await markets.quote(request)).toStrictEqual(copy);
});
