import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { importPlans } from '../../cli/commands/import.ts';
import { makeVariants } from '../../files/checks/variants.fixture.ts';
import { problem } from '../../src/routes/answer.ts';
import { benefit, brief } from '../support/brief.ts';
import { readEnd } from '../support/command.ts';
import { runInProcess } from '../support/command-in-process.ts';
import { api, instance, token, until } from '../support/planbase.ts';
import { planNumber } from '../support/plans.ts';
import { openImporter } from './importer.ts';
import { isCommit } from './synced-source.ts';

const importer = openImporter();
const { run, put, stored, bodies, readFailed } = importer;
const [first, second, third] = ['1', '2', '3'].map(planNumber);
const toLines = (...values) => values.map((value) => `${JSON.stringify(value)}\n`).join('');
const saying = (code: number, text: string) => ({ code, output: expect.stringContaining(text) });
const listIds = () => bodies().map(({ objectId }) => objectId);

test.each([
  ['does not mention quotes with INSURANCE=off', problem('insurance-off')],
  ['succeeds although the API cannot say whether it gives quotes', { status: 500, body: {} }],
])('import --wait %s', async (_, answer) => {
  importer.gateway = async ({ url }, forward) =>
    url.includes('/findings') ? Response.json(answer.body, { status: answer.status }) : forward();
  const result = await run(toLines(first), '--wait');
  expect(result).toMatchObject(saying(0, 'Search has caught up.'));
  expect(result.output).not.toMatch(/quote/i);
});

test.each([[[]], [['--replace']]])('only the refused lines fail, with the options %j', async (options) => {
  const [invalid, mistaken] = [{ ...second, planType: 7 }, brief('b', { state: 'TZ' })];
  const { code, output } = await run(toLines(first, invalid, mistaken, third), ...options);
  expect(output).toMatch(/Line 2: \/planType must.*Line 3: \/state is not.*2 lines failed/s);
  expect([code, bodies()]).toEqual([1, [first, third]]);
  expect(await readFailed()).toMatchObject([
    { line: 2, status: 422, problem: { errors: [{ pointer: '/planType' }] }, text: JSON.stringify(invalid) },
    { line: 3, status: 422, problem: { errors: [{ pointer: '/state' }] }, text: JSON.stringify(mistaken) },
  ]);
});

test('a stored plan with other values is replaced only with --replace', async () => {
  await run(toLines(first, second));
  const changed = { ...second, planType: 'HMO' };
  expect(await run(toLines(first, changed, third))).toMatchObject(saying(1, 'To replace it, add --replace.'));
  expect(bodies()).toEqual([first, second, third]);
  const { output } = await run(undefined, '--replace');
  expect(output).toMatch(/^3 lines .* 2 unchanged {2}1 replaced$/m);
  expect(output).toContain(`Change-Token: ${stored()[1].revision}`);
  expect(await Bun.file(`${importer.file}.failed.ndjson`).exists()).toBe(false);
});

test('a plan that another import has just added is unchanged', async () => {
  importer.beforeCommit(() => put('ann', second));
  expect(await run(toLines(first, second, third))).toMatchObject(saying(0, '2 created  1 unchanged'));
});

test('children move between plans in any order of the lines, but not in a circle', async () => {
  await run(toLines(first, second, third));
  const take = (plan, { planCostShares }) => ({ ...plan, planCostShares });
  const circle = toLines(take(first, second), take(second, first));
  expect((await run(circle, '--dry-run')).code).toBe(1);
  expect(await run(circle, '--replace')).toMatchObject(saying(1, 'or first import that plan without it.'));
  expect(await readFailed()).toMatchObject([{ status: 409 }, { status: 409 }]);
  const chain = [take(first, second), take(second, third), take(third, planNumber('4'))];
  expect((await run(toLines(...chain), '--dry-run')).code).toBe(0);
  expect(bodies()).toEqual([first, second, third]);
  expect([(await run(undefined, '--replace')).code, bodies()]).toEqual([0, chain]);
});

test('of two new plans with the same child, the second fails, also in a dry run', async () => {
  const text = toLines(first, { ...second, planCostShares: first.planCostShares });
  expect(await run(text, '--dry-run')).toMatchObject({ code: 1, printed: expect.stringContaining('1 new') });
  expect([(await run(text)).code, bodies()]).toEqual([1, [first]]);
});

test('a dry run refuses a child that an unchanged plan keeps', async () => {
  await run(toLines(first));
  const text = toLines({ ...first, objectId: 'copy' }, first);
  expect(await run(text, '--dry-run')).toMatchObject({
    code: 1,
    printed: expect.stringContaining('1 invalid'),
  });
});

test('--dry-run compares lines with the stored plans', async () => {
  await run(toLines(first, second));
  const text = toLines(first, { ...second, planType: 'HMO' }, third, { objectId: 'x' });
  const { code, printed } = await run(text, '--dry-run');
  expect(printed).toStartWith(
    `changed  ${second.objectId}\n  Plan type: ${second.planType} → HMO\nnew      ${third.objectId}\n`,
  );
  expect(printed).toMatch(/^invalid {2}line 4: \/plan\w+ is required/m);
  expect(printed).toContain('1 unchanged');
  expect([code, bodies()]).toEqual([1, [first, second]]);
});

test.each(['plans:read plans:write', 'plans:read'])(
  '--dry-run shows a refusal with the scope %s',
  async (scope) => {
    importer.scope = scope;
    const { code, printed } = await run(toLines(first, { ...second, state: 'TZ' }, third), '--dry-run');
    expect([code, printed]).toEqual([1, expect.stringMatching(/postal code.*2 new .* 1 invalid/s)]);
  },
);

test('JSON that would erase an edit is held up whole, and the other lines are stored', async () => {
  await run(toLines(first, second));
  const edited = { ...first, planType: 'EPO' };
  await put('ann', edited);
  const next = [first, second].map((plan) => ({ ...plan, planType: 'HMO', planName: 'Next' }));
  const reason = 'Plan type stays EPO: it was edited by ann, and the file says HMO';
  const preview = await run(toLines(...next), '--dry-run');
  expect(preview).toMatchObject({ code: 1, printed: expect.stringContaining(reason) });
  expect(await run(undefined, '--replace')).toMatchObject(saying(1, reason));
  expect(bodies()).toEqual([edited, next[1]]);
  expect(await readFailed()).toMatchObject([{ line: 1, text: JSON.stringify(next[0]) }]);
  expect([(await run(undefined, '--replace', '--overwrite')).code, bodies()]).toEqual([0, next]);
});

test("JSON takes over a colleague's plan with --overwrite, and then needs that option no longer", async () => {
  const toText = (planType) => toLines({ ...first, planType });
  await put('ann', first);
  expect((await run(toText('HMO'), '--replace')).code).toBe(1);
  await run(undefined, '--replace', '--overwrite');
  expect([(await run(toText('EPO'), '--replace')).code, bodies()[0].planType]).toEqual([0, 'EPO']);
});

test("an edit in JSON with a revision stays through the same account's next JSON without one", async () => {
  await run(toLines(first));
  const edited = { revision: stored()[0].revision, plan: { ...first, planType: 'EPO' } };
  expect(await run(toLines(edited), '--replace')).toMatchObject({ code: 0 });
  expect(await run(toLines(first), '--replace')).toMatchObject(saying(1, 'stays EPO: it was edited by me'));
  expect(bodies()).toEqual([edited.plan]);
});

test('says so if a text is dropped because the price contradicts it', async () => {
  const benefits = [benefit('a', { copay: 30, text: '$99 copay' })];
  expect(await run(toLines(brief('a', { benefits })))).toMatchObject(saying(0, 'Warning: a: '));
});

test('a line with the revision 0 replaces nothing', async () => {
  await run(toLines(first));
  const { code } = await run(toLines({ revision: 0, plan: { ...first, planType: 'HMO' } }), '--replace');
  expect([code, bodies()]).toEqual([1, [first]]);
});

test('--replace takes lines that begin with a byte order mark', async () => {
  const { code } = await run(`\uFEFF${toLines(first)}\uFEFF${toLines(second)}`, '--replace');
  expect([code, bodies()]).toEqual([0, [first, second]]);
});

test('JSON does not replace a plan that is changed during the import', async () => {
  await run(toLines(first));
  importer.beforeCommit(() => put('ann', { ...first, planType: 'EPO' }));
  const { code } = await run(toLines({ ...first, planType: 'HMO' }), '--replace');
  expect([code, bodies()[0].planType]).toEqual([1, 'EPO']);
});

test('a plan that is repeated with other values is held up, also with --overwrite', async () => {
  const text = toLines(first, second, third, first, { ...second, planType: 'HMO' });
  const result = await run(text, '--replace', '--overwrite');
  expect(result).toMatchObject(saying(1, `Line 2: Line 5 also has ${second.objectId}, with other values.`));
  expect(bodies()).toEqual([first, third]);
});

test('a doubtful value holds up its plan until it is confirmed, and raises no doubt once it is stored', async () => {
  const premiums = [{ ratingArea: 1, counties: ['48210'], prices: { 21: 400 } }];
  const text = toLines(brief('a'), brief('b', { premiums }), brief('c'));
  const result = await run(text, '--replace', '--overwrite');
  expect(result).toMatchObject(saying(1, 'line 2, /premiums/0: "48210" is not the code of any county'));
  expect(listIds()).toEqual(['a', 'c']);
  expect([(await run(undefined, '--confirm-values')).code, listIds()]).toEqual([0, ['a', 'b', 'c']]);
  expect(await run()).toMatchObject(saying(0, '3 unchanged'));
  const renamed = toLines(brief('b', { premiums, planName: 'Renamed' }));
  expect(await run(renamed, '--replace')).toMatchObject(saying(0, '1 replaced'));
});

test('a variant that is held up holds up those next to it', async () => {
  const variants = makeVariants();
  Object.assign(variants[2].planCostShares, { deductible: 9_000, outOfPocketLimit: 100 });
  const { code } = await run(toLines(brief('a'), ...variants, brief('z')));
  expect([code, listIds()]).toEqual([1, ['a', 'z']]);
});

test('deletes plans, and --dry-run says which', async () => {
  await run(toLines(...['a', 'b', 'c'].map((id) => brief(id))));
  const [{ revision }] = stored();
  const text = toLines(...['a', 'b', 'x'].map((id) => ({ revision, delete: id })));
  const { printed, code } = await run(text, '--dry-run');
  expect(printed).toMatch(
    /^deleted {2}a\nkept {5}b\n {2}kept, because the stored plan does not have the revision/,
  );
  expect([code, printed]).toEqual([1, expect.stringContaining('1 deleted  1 kept  1 unchanged')]);
  expect(await run(text)).toMatchObject(saying(1, '1 deleted  1 failed  1 unchanged'));
  expect(listIds()).toEqual(['b', 'c']);
  expect([(await run(toLines(brief('a')), '--replace')).code, listIds()]).toEqual([0, ['a', 'b', 'c']]);
});

test('a file deletes a plan and creates it again', async () => {
  await run(toLines(brief('a', { creationDate: '2020-02-02' })));
  const text = toLines({ revision: stored()[0].revision, delete: 'a' }, brief('a', { planType: 'PPO' }));
  expect((await run(text, '--dry-run')).code).toBe(0);
  // The creation must wait for the deletion, however long that takes.
  importer.beforeCommit(() => Bun.sleep(200));
  expect(await run(text)).toMatchObject(saying(0, '1 deleted  1 created'));
  expect(bodies()).toMatchObject([{ planType: 'PPO', creationDate: expect.not.stringContaining('2020') }]);
});

test('a token that may only write adds plans, repeats them, and replaces them only where it is told to', async () => {
  const benefits = [benefit('a', { objectId: 'mine' })];
  const revision = await put('ann', brief('b', { creationDate: '2020-02-02', benefits }));
  importer.scope = 'plans:write';
  const toText = (planType) => toLines(brief('a'), brief('b', { planType, benefits: [benefit('a')] }));
  expect(await run(toText('HMO'))).toMatchObject(saying(0, '1 created  1 unchanged'));
  expect(await run(toText('PPO'))).toMatchObject(saying(1, 'add --replace'));
  expect(await run(undefined, '--replace')).toMatchObject(saying(1, 'needs the scope plans:read'));
  expect(await run(undefined, '--replace', '--overwrite')).toMatchObject(
    saying(0, '1 unchanged  1 replaced'),
  );
  expect(bodies()[1]).toMatchObject({ planType: 'PPO', creationDate: '2020-02-02', benefits });
  const outdated = toLines({ revision, plan: brief('b') });
  expect(await run(outdated, '--replace', '--overwrite')).toMatchObject(
    saying(1, 'does not have the revision'),
  );
  const current = toLines({ revision: stored()[1].revision, plan: brief('b') }, { revision, delete: 'x' });
  expect(await run(current, '--replace')).toMatchObject(saying(0, '1 replaced  1 unchanged'));
});

test('with a token that may only write, a line with a revision is an edit, and revives no plan', async () => {
  await run(toLines(brief('a')));
  const [{ revision }] = stored();
  importer.scope = 'plans:write';
  const text = toLines(...['a', 'gone'].map((id) => ({ revision, plan: brief(id, { planType: 'PPO' }) })));
  expect([(await run(text, '--replace')).code, listIds()]).toEqual([1, ['a']]);
  importer.scope = 'plans:read plans:write';
  expect(await run(toLines(brief('a')), '--replace')).toMatchObject(saying(1, 'stays PPO'));
});

test("a token that may only write loads another store's export, and repeats that", async () => {
  importer.scope = 'plans:write';
  const text = toLines({ revision: 1_511_222_400_000_000, plan: brief('a') });
  expect(await run(text)).toMatchObject(saying(0, '1 created'));
  expect(await run(text)).toMatchObject(saying(0, '1 unchanged'));
});

test('a plan that no transaction can take fails alone, and the message says where to send it', async () => {
  importer.gateway = (request, forward, body) =>
    isCommit(request) && body.includes('Huge') ? new Response('Too large', { status: 413 }) : forward();
  const result = await run(toLines(brief('a', { planName: 'Huge' }), brief('b')));
  expect(result).toMatchObject(saying(1, 'send it to POST /v1/imports'));
  expect(listIds()).toEqual(['b']);
});

test('an import waits out an outage during its reads', async () => {
  await run(toLines(brief('a')));
  const failed = new Set();
  importer.gateway = async ({ url }, forward) => {
    const [, kind] = /\/v1\/(me|revisions|plans)\b/.exec(url) ?? [];
    return kind && failed.size < failed.add(kind).size ? new Response(null, { status: 502 }) : forward();
  };
  const lines = toLines(brief('a', { planName: 'Renamed' }), brief('b'));
  expect(await run(lines, '--replace')).toMatchObject(saying(0, '1 replaced  1 created'));
  expect(failed.size).toBe(3);
});

test("a plan of another organization fails, and the token's own are stored", async () => {
  const result = await run(toLines(brief('a', { _org: 'other.example' }), brief('b')));
  expect(result).toMatchObject(saying(1, 'Line 1: The plan belongs to other.example'));
  expect(listIds()).toEqual(['b']);
});

test('an incomplete export fails, also with --dry-run and --out, and declares no market whole', async () => {
  const [, plan] = makeVariants();
  const cut = toLines(plan, { token: '1.1' });
  for (const options of [['--dry-run'], ['--out', join(importer.folder, 'cut.ndjson')]])
    expect(await run(cut, ...options)).toMatchObject(saying(1, 'incomplete export'));
  expect(await run(cut, '--whole-market')).toMatchObject(saying(1, 'Nothing was imported'));
  expect(bodies()).toEqual([]);
  expect(await run(cut)).toMatchObject(saying(1, 'incomplete export'));
});

test.each([
  ['no bytes', ''],
  ['only blank lines', '\n\n'],
  ['an empty array', '[]'],
])('a file with %s fails the import, and its dry run', async (_, text) => {
  for (const flag of ['--replace', '--dry-run'])
    expect(await run(text, flag)).toMatchObject(saying(1, 'plans.json has no plans.'));
});

test('--out writes JSON as it is, one plan on each line, and may overwrite its input', async () => {
  importer.gateway = () => Promise.reject(new Error('--out needs no API'));
  const plans = [brief('a'), brief('b')];
  expect(await run(JSON.stringify(plans), '--out', importer.file)).toEqual({
    code: 0,
    output: '',
    printed: '',
  });
  expect(await Bun.file(importer.file).text()).toBe(toLines(...plans));
  expect(await run('[]', '--out', importer.file)).toMatchObject(saying(1, 'is now empty'));
});

test('warns of a variant that will not fit the stored ones, also in a dry run', async () => {
  const variants = makeVariants();
  expect((await run(toLines(...variants))).output).not.toContain('Checks:');
  variants[3].benefits[0].copay = 85;
  const warning = 'Specialist Visit should cost the same, but is $80 copay in variant 00';
  expect((await run(toLines(variants[3]))).output).not.toContain(warning);
  for (const option of ['--dry-run', '--replace'])
    expect(await run(undefined, option)).toMatchObject(saying(0, warning));
});

test('several batches are on their way at once, and a lost response stores no plan twice', async () => {
  const keys = new Set();
  const third = Promise.withResolvers();
  importer.gateway = async (request, forward) => {
    const key = request.headers.get('idempotency-key');
    if (!isCommit(request) || keys.has(key)) return await forward();
    const { size } = keys.add(key);
    if (size === 3) third.resolve();
    await third.promise;
    const response = await forward();
    return size === 2 ? new Response(null, { status: 502 }) : response;
  };
  const plans = Array.from({ length: 160 }, (_, at) => brief(`p${at}`));
  expect(await run(toLines(...plans))).toMatchObject(saying(0, '160 created'));
});

test('a gateway that lacks transactions ends the import', async () => {
  importer.gateway = async (request, forward) =>
    isCommit(request) ? Response.json({ detail: 'No such route.' }, { status: 404 }) : forward();
  expect(await run(toLines(first))).toMatchObject(saying(1, 'The server responded 404.'));
});

test('standard input is stored while it is still open, and refuses a later copy with other values', async () => {
  const command = [process.execPath, join(process.cwd(), 'cli/main.ts'), 'import', '-', '--url', api];
  const child = Bun.spawn([...command, '--token', await token({ org: importer.org })], {
    cwd: importer.folder,
    env: { ...process.env, DEV_CALLED_IN: importer.folder },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  child.stdin.write(toLines(brief('a')));
  await child.stdin.flush();
  await until('the plan is stored', 60_000, async () => (await importer.send('me', 'GET', '/v1/plans/a')).ok);
  child.stdin.write(toLines(brief('a', { planType: 'PPO' }), brief('b')));
  await child.stdin.end();
  const { code, errors } = await readEnd(child);
  expect([code, errors]).toEqual([
    1,
    expect.stringMatching(/2 created {2}1 failed.*Line 2: Line 1 also has a/s),
  ]);
});

test('import refuses standard input together with a file', async () => {
  const result = await runInProcess(importPlans, ['-', 'plans.ndjson'], { instance, env: process.env });
  expect(result).toEqual({ code: 1, said: expect.stringContaining('- alone for standard input') });
});

test('an import says which text it leaves out, because its price differs', async () => {
  const toPlan = (id, text) =>
    brief(id, { benefits: [{ ...benefit('er'), copay: 250, coinsurance: 0.2, text }] });
  const { code, output } = await run(
    toLines(toPlan('a', '$250 copay'), toPlan('b', '$20'), toPlan('c', '$30')),
  );
  expect(output).toMatch(/The text "\$20" \(.*line 2\) is left out.* 2 plans have such a text/);
  expect([code, ...bodies().map(({ benefits }) => benefits[0].text)]).toEqual([
    0,
    '$250 copay',
    undefined,
    undefined,
  ]);
});
