/** An import downloads only the stored plans that it needs, and decides as if it had all of them. */
import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { atEnd, makeFolder } from '../../../test/support/at-end.ts';
import { readEnd } from '../../../test/support/command.ts';
import { api, call, token } from '../../../test/support/planbase.ts';
import { unique } from '../../../test/support/plans.ts';
import { makeMarketFiles } from '../fixtures/market-files.ts';

const org = `${unique()}.example`;
const bearer = await token({ org });

/** Returns the files of a market in Texas, moved to a year, and perhaps to Oklahoma. */
function toFiles(state: 'TX' | 'OK', year: number, rates = [500, 520, 540]) {
  const move = (text: string) =>
    text
      .replaceAll('TX', state)
      .replaceAll('2027', `${year}`)
      .replaceAll('48201', state === 'TX' ? '48201' : '40109');
  return Object.fromEntries(Object.entries(makeMarketFiles(rates)).map(([name, text]) => [name, move(text)]));
}

/** Which requests the API refuses. */
let lacks: readonly 'manifest'[] = [];
/** For each export, the markets of its plans. */
let exported: string[][] = [];
const proxy = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  async fetch(request) {
    const { pathname, search } = new URL(request.url);
    if (lacks.includes('manifest') && pathname === '/v1/manifest') return Response.json({}, { status: 404 });
    const { method } = request;
    const headers = [...request.headers].filter(([name]) => /^(authorization|content-type)$/.test(name));
    const body = (await request.text()) || undefined;
    const response = await fetch(api + pathname + search, { method, headers, body });
    const text = await response.text();
    if (method === 'GET' && pathname === '/v1/exports') {
      const plans = Bun.JSONL.parse(text).flatMap(({ plan }) => plan ?? []);
      exported.push(plans.map(({ state, planYear }) => `${state} ${planYear}`).sort());
    }
    const position = [...response.headers].filter(([name]) => name === 'change-token');
    return new Response(text || null, { status: response.status, headers: position });
  },
});
atEnd(() => proxy.stop(true));

async function runImport(files: Record<string, string>, options: string[] = [], lacking: typeof lacks = []) {
  [lacks, exported] = [lacking, []];
  const folder = makeFolder();
  for (const [name, text] of Object.entries(files)) await Bun.write(join(folder, name), text);
  const paths = Object.keys(files).map((name) => join(folder, name));
  const target = ['--url', proxy.url.origin, '--token', bearer];
  const line = [process.execPath, 'cli/main.ts', 'import', ...paths, ...options, ...target];
  return await readEnd(Bun.spawn(line, { stdio: ['ignore', 'pipe', 'pipe'] }));
}

const three = (market: string) => [market, market, market];

test('a state and year is downloaded alone, and several in one export', async () => {
  for (const files of [toFiles('TX', 2026), toFiles('OK', 2027), toFiles('TX', 2027)]) {
    expect((await runImport(files)).errors).toContain('3 created');
    expect(exported.flat()).toEqual([]);
  }
  const { 'plans.csv': _, ...ratesAlone } = toFiles('TX', 2027);
  for (const files of [toFiles('TX', 2027), ratesAlone]) {
    expect((await runImport(files, ['--replace'])).errors).toContain('3 unchanged');
    expect(exported).toEqual([three('TX 2027')]);
  }
  const both = Object.entries(toFiles('OK', 2027)).map(([name, text]) => [
    name,
    toFiles('TX', 2027)[name] + text.slice(text.indexOf('\n')),
  ]);
  expect((await runImport(Object.fromEntries(both))).errors).toContain('6 unchanged');
  expect(exported).toEqual([[...three('OK 2027'), ...three('TX 2027')]]);
});

test('an import decides the same from a filtered export as from all plans, also for plans that have moved', async () => {
  const move = async (id: string, state: string) => {
    const headers = {
      authorization: `Bearer ${await token({ org, subject: 'ann' })}`,
      'content-type': 'application/merge-patch+json',
      'if-match': '*',
    };
    const response = await call('PATCH', `/v1/plans/${org}:${id}:2027`, { headers, body: { state } });
    expect(response.status).toBe(200);
  };
  await move('99901TX0010001-01', 'NM');
  await move('99901OK0010001-01', 'TX');
  const corrected = toFiles('TX', 2027, [505, 520]);
  const options = ['--dry-run', '--remove-missing'];
  const withAll = await runImport(corrected, options, ['manifest']);
  expect(exported.flat()).toHaveLength(9);
  expect(withAll.output).toMatch(/^changed .*TX0010001.*^kept .*OK0010001.*^deleted .*TX0010003/ms);
  expect(await runImport(corrected, options)).toEqual(withAll);
});
