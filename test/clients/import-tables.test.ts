import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { openImporter } from './importer.ts';
import { isCommit } from './synced-source.ts';

const importer = openImporter();
const { run, put, stored, bodies, folder } = importer;

const table = `plan,planYear,planType,issuer,validFrom,deductible,benefit,covered,copay
P,2026,PPO,A,2026-01-01,0,X-ray,yes,$30
Q,2026,PPO,A,2026-01-01,0,X-ray,yes,$30
`;

test('--dry-run prints what would change, and stores nothing', async () => {
  await run(table);
  const before = bodies();
  const changed = table.replace('$30\n', '$35\n').replace('Q,2026', 'R,2026');
  const { printed, code } = await run(changed, '--dry-run');
  expect(printed.split('\n')).toEqual([
    'changed  example.com:P:2026',
    '  X-ray: $30 copay → $35 copay',
    'new      example.com:R:2026',
    '  Deductible: $0',
    '  X-ray: $30 copay',
    '  Insurer: A',
    '  Plan year: 2026',
    '  Plan type: PPO',
    '  Valid from: 2026-01-01',
    'missing  example.com:Q:2026',
    '1 new  1 changed  0 deleted  0 kept  0 unchanged  1 missing  0 invalid',
    '',
  ]);
  expect([code, bodies()]).toEqual([0, before]);
  const other = table.replace('copay', 'coinsurance').replace('0,X-ray,yes,$30', '5,X-ray,yes,7%');
  const { printed: amounts } = await run(other, '--dry-run');
  for (const text of ['  Deductible: $0 → $5\n', '  X-ray: $30 copay → $30 copay and 7% coinsurance\n'])
    expect(amounts).toContain(text);
});

test('prints no control characters of stored plans or files', async () => {
  const header = 'plan,planYear,planType,validFrom,deductible,benefit,covered,copay,notes';
  const row = (id, copay, notes) => `${id},2026,PPO,2026-01-01,0,X-ray,yes,${copay},${notes}`;
  await run([header, row('P', '$30', 'a\u001b[2Kb')].join('\n'));
  const edited = [header, row('P', '$30', 'new'), row('Q', '\u009b2K', '')].join('\n');
  const { printed, output } = await run(edited, '--dry-run');
  expect(printed).toContain('a\\u001b[2Kb');
  expect(output).toContain('\\u009b2K');
  expect((printed + output).replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
});

test('--dry-run shows the changes of a plan that is held up, and no plan of another table as missing', async () => {
  await run(table.replaceAll(/^[PQ],/gm, 'Other$&').replace('issuer', 'planName'));
  await run(table);
  const { printed } = await run(table.replace('0,X-ray,yes,$30', '500,X-ray,yes,0.2'), '--dry-run');
  expect(printed).toContain('kept     example.com:P:2026\n  Held up: Deductible: $0 → $500\n');
  expect(printed).toContain(' 0 missing');
});

test('--dry-run counts the plans of another insurer as missing, but not those of another year', async () => {
  await run(`${table}Q,2025,PPO,A,2025-01-01,0,X-ray,yes,$30\nR,2026,PPO,B,2026-01-01,0,X-ray,yes,$30\n`);
  expect((await run(table, '--dry-run')).printed).toContain('2 unchanged  1 missing');
});

test.each([
  ['changed', 'P'],
  ['created', 'R'],
])('a table does not replace a plan that is %s during the import', async (_, name) => {
  await run(table);
  const objectId = `example.com:${name}:2026`;
  importer.beforeCommit(() => {
    const line = JSON.stringify(bodies()[0]).replaceAll('example.com:P:2026', objectId).replace('PPO', 'EPO');
    return put('ann', JSON.parse(line));
  });
  const { code } = await run(table.replace('P,2026,PPO', `${name},2026,HMO`), '--replace');
  expect([code, bodies().find((plan) => plan.objectId === objectId).planType]).toEqual([1, 'EPO']);
});

/** Two services of a plan, whose codes begin alike. Each row has the revision if it is known. */
const prices = (visit: string, scan: string, revision?: number): string => {
  const end = revision === undefined ? '' : `,r${revision}`;
  return [
    `plan,planYear,planType,validFrom,deductible,benefit,covered,copay${revision === undefined ? '' : ',revision'}`,
    `P,2026,PPO,2026-01-01,0,Scan review,yes,${visit}${end}`,
    `P,2026,,,,Scan,yes,${scan}${end}`,
  ].join('\n');
};

/** Changes the price of one service through the API, and returns the new revision of the plan. */
function setPrice(subject: string, service: string, copay: number): Promise<number> {
  const [plan] = structuredClone(bodies());
  Object.assign(
    plan.benefits.find(({ name }) => name === service),
    { copay, text: `$${copay} copay` },
  );
  return put(subject, plan);
}

const copays = () => bodies()[0].benefits.map(({ name, copay }: never) => `${name} ${copay}`);

test('a table does not replace what somebody else has corrected, except with --overwrite', async () => {
  await run(prices('$30', '$90'));
  await setPrice('ann', 'Scan review', 31);
  const { code, output } = await run(prices('$35', '$90'), '--replace');
  expect([code, output]).toEqual([
    1,
    expect.stringContaining('example.com:P:2026: Scan review stays $31 copay: it was edited by ann'),
  ]);
  expect(copays()).toEqual(['Scan 90', 'Scan review 31']);
  expect(await run(prices('$35', '$90'), '--replace', '--overwrite')).toMatchObject({ code: 0 });
  expect(copays()).toEqual(['Scan 90', 'Scan review 35']);
});

const ownSheet = (...rows: string[]) => ['Plan Code,Year,Plan Type,Deductible,ER', ...rows].join('\n');

test('an unreadable price is kept with status 1, and the plans that are held up are counted', async () => {
  const keys = ['A', 'B', 'C'];
  const first = await run(ownSheet(...keys.map((key) => `${key},2027,PPO,500,$90`)), '--accept-columns');
  expect(first).toMatchObject({ code: 0, output: expect.not.stringContaining('held up') });
  const next = ownSheet(
    'A,2027,PPO,750,$95 or more',
    'B,2027,PPO,varies,$95',
    'C,2027,PPO,750,$95',
    'D,2027,,5,$9',
  );
  const { code, output } = await run(next, '--accept-columns', '--replace');
  expect(code).toBe(1);
  expect(output).toContain('(plan A). The stored value is kept.');
  expect(output).toContain('2 plans are held up.');
  expect(
    bodies().map(({ planCostShares: { deductible }, benefits: [{ copay }] }) => ({ deductible, copay })),
  ).toEqual([
    { deductible: 750, copay: 90 },
    { deductible: 500, copay: 90 },
    { deductible: 750, copay: 95 },
  ]);
});

test('importing an edited export changes only the edited values, and keeps later changes to the others', async () => {
  await run(prices('$30', '$90'));
  const [{ revision } = { revision: 0 }] = stored();
  await setPrice('ann', 'Scan', 95);
  const edited = prices('$35', '$90', revision);
  expect(await run(edited, '--replace')).toMatchObject({
    code: 0,
    output: expect.stringContaining('Scan stays $95 copay: it was changed after the export by ann'),
  });
  expect(copays()).toEqual(['Scan 95', 'Scan review 35']);
  // The file and Ann have changed the same price.
  const { code, output } = await run(prices('$30', '$99', revision), '--replace');
  expect([code, output]).toEqual([
    1,
    expect.stringContaining(
      'Scan stays $95 copay: it was changed after the export by ann, and the file says $99 copay',
    ),
  ]);
  // An earlier import of the same file is no edit, so the file can change its price back.
  expect(copays()).toEqual(['Scan 95', 'Scan review 30']);
});

test('the same export can be edited and imported again and again', async () => {
  await run(prices('$30', '$90'));
  const [{ revision }] = stored();
  for (const copay of [35, 40, 30]) {
    expect(await run(prices(`$${copay}`, '$90', revision), '--replace')).toMatchObject({ code: 0 });
    expect(copays()).toEqual(['Scan 90', `Scan review ${copay}`]);
  }
});

test('an old export names the later edits that it replaces, but only with --overwrite', async () => {
  await run(prices('$30', '$90'));
  const [{ revision }] = stored();
  await setPrice('me', 'Scan', 95);
  expect((await run(prices('$35', '$95', revision), '--dry-run')).output).not.toContain('Warning');
  const old = prices('$35', '$90', revision);
  const warning = /replaces edits made after the export.*\n {2}Scan: \$95 copay → \$90 copay\n(?! )/;
  expect((await run(old, '--dry-run', '--overwrite')).output).toMatch(warning);
  expect((await run(old, '--replace')).output).toContain('Scan stays $95 copay');
  expect(copays()).toEqual(['Scan 95', 'Scan review 35']);
  expect(await run(old, '--replace', '--overwrite')).toMatchObject({
    code: 0,
    output: expect.stringMatching(warning),
  });
  expect(copays()).toEqual(['Scan 90', 'Scan review 35']);
});

test('an export of the newest revision replaces it, whoever has written that', async () => {
  await run(prices('$31', '$90'));
  const revision = await setPrice('ann', 'Scan review', 30);
  expect(await run(prices('$35', '$90', revision), '--replace')).toMatchObject({ code: 0 });
  expect(copays()).toEqual(['Scan 90', 'Scan review 35']);
});

test('names a revision that was damaged, and a plan that was deleted after the export', async () => {
  await run(prices('$30', '$90'));
  const [{ revision } = { revision: 0 }] = stored();
  for (const damaged of ['1.79609E+15', `r${revision}0`, `r${revision - 1}`]) {
    const text = prices('$35', '$90', revision).replaceAll(`r${revision}`, damaged);
    const { code, output } = await run(text, '--replace');
    expect([code, output]).toEqual([1, expect.stringMatching(/revision: "|never had revision/)]);
  }
  await run(`{"revision":${revision},"delete":"example.com:P:2026"}`);
  const { output } = await run(prices('$35', '$90', revision), '--replace');
  expect(output).toContain('not imported, because it was deleted after the export');
  expect(stored()).toEqual([]);
});

test('services and values that a table lacks stay, except with --remove-missing', async () => {
  await run(prices('$30', '$90'));
  const only = 'plan,planYear,benefit,copay\nP,2026,Scan review,$35';
  expect((await run(only)).output).toContain('add --replace');
  const kept = 'keeps what is not in the file: Scan. To remove it, add --remove-missing.';
  expect(await run(only, '--dry-run')).toMatchObject({
    code: 1,
    output: '',
    printed: expect.stringContaining(
      `changed  example.com:P:2026\n  Scan review: $30 copay → $35 copay\n  ${kept}`,
    ),
  });
  expect(await run(only, '--replace')).toMatchObject({ code: 1, output: expect.stringContaining(kept) });
  expect(copays()).toEqual(['Scan 90', 'Scan review 35']);
  expect(await run(only, '--replace', '--remove-missing')).toMatchObject({ code: 0 });
  expect(copays()).toEqual(['Scan review 35']);
});

test('a stored plan is not replaced by one with an unreadable cell, or that has lost its zeros', async () => {
  const zeros = prices('$30', '$90').replaceAll('P,', '00123,');
  await run(zeros);
  const unreadable = await run(zeros.replace('$30', '#REF!').replace('$90', '$95'), '--replace');
  expect(unreadable).toMatchObject({
    code: 1,
    output: expect.stringContaining('copay: "#REF!" is an error'),
  });
  expect(copays()).toEqual(['Scan 90', 'Scan review 30']);
  const lost = zeros.replaceAll('00123', '123');
  for (const options of [[], ['--replace']]) {
    expect(await run(lost, ...options)).toMatchObject({
      code: 1,
      output: expect.stringContaining('there is a plan 00123'),
    });
  }
  expect(stored()).toHaveLength(1);
});

test('a rate table changes only the rates that it mentions', async () => {
  await run(table);
  await run('plan,planYear,ratingArea,counties,age 0,age 21\nP,2026,1,48201,300,400', '--replace');
  const { code, output } = await run('plan,planYear,ratingArea,age 0\nP,2026,1,305', '--replace');
  expect([code, output]).toEqual([
    1,
    expect.stringContaining('keeps what is not in the file: rating area 1 (age 21)'),
  ]);
  expect(bodies()[0].premiums).toEqual([{ ratingArea: 1, counties: ['48201'], prices: { 0: 305, 21: 400 } }]);
});

test('the order of stored rates is not a change, whoever has stored them', async () => {
  const rates = join(folder, 'rates.csv');
  await Bun.write(
    rates,
    'plan,planYear,ratingArea,counties,age 0\nP,2026,10,48201 48157,400\nP,2026,8,48113,410',
  );
  const text = table.slice(0, table.indexOf('Q,'));
  await run(text, rates);
  const [plan] = structuredClone(bodies());
  plan.premiums.reverse()[0].counties.reverse();
  await put('ann', plan);
  for (const options of [[], ['--replace'], ['--replace', '--overwrite']]) {
    const { code, output } = await run(text, rates, ...options);
    expect([code, output, bodies()]).toEqual([0, expect.stringContaining('1 unchanged'), [plan]]);
  }
});

test('says so if variant 01 keeps its rates while another variant gets new ones', async () => {
  const rates = join(folder, 'rates.csv');
  const importWith = async (copay: string, rate: number) => {
    await Bun.write(rates, `plan,planYear,ratingArea,counties,age 0\nS-01,2026,1,48201,${rate}`);
    return run(table.replace('\nP', '\nS-01').replace('$30\nQ', `${copay}\nS-04`), rates, '--replace');
  };
  await importWith('$30', 400);
  expect((await importWith('ask us', 400)).output).not.toContain('keeps its old rates');
  const { code, output } = await importWith('ask us', 420);
  expect(output).toContain('S-01:2026 keeps its old rates, but its other variants get new ones: S-04.');
  expect([code, output]).toEqual([1, expect.stringMatching(/^1 plan .*^1 cell could not be used/ms)]);
  expect(await importWith('$30', 420)).toMatchObject({ code: 0 });
  expect(bodies().map(({ premiums }) => premiums[0].prices[0])).toEqual([420, 420]);
});

test('plans that are known to be unchanged are counted, but not sent', async () => {
  await run(table);
  importer.gateway = async (request, forward) =>
    isCommit(request) ? new Response(null, { status: 403 }) : forward();
  const { code, output } = await run(table, '--replace');
  expect([code, output]).toEqual([0, expect.stringMatching(/^2 plans .* 2 unchanged$/m)]);
});

test('says which premiums belong to no plan', async () => {
  const premiums = 'plan,planYear,ratingArea,age 0\nP,2026,1,300';
  for (const options of [[], ['--replace'], ['--dry-run']]) {
    const { code, output, printed } = await run(premiums, ...options);
    expect([code, output + printed]).toEqual([
      1,
      expect.stringContaining('there is no such plan, so its rates were skipped'),
    ]);
  }
});

test('--strict imports nothing if a cell is unreadable', async () => {
  const unclear = table.replace('$30\nQ', 'ask us\nQ');
  const strict = await run(unclear, '--strict');
  expect(strict).toMatchObject({ code: 1, output: expect.stringContaining('row 2, copay: "ask us"') });
  expect(bodies()).toEqual([]);
  expect(await run(unclear)).toMatchObject({ code: 1 });
  expect(bodies()).toHaveLength(2);
  expect(await run(table, '--strict', '--replace')).toMatchObject({ code: 0 });
});

test('--state takes only the plans of these states from a table', async () => {
  const rows = ['TX', 'OK', 'NM'].map((state) => `${state}1,2026,PPO,${state},2026-01-01,0,X-ray,yes`);
  const text = ['plan,planYear,planType,state,validFrom,deductible,benefit,covered', ...rows].join('\n');
  expect(await run(text, '--state', 'texas,NM')).toMatchObject({ code: 0 });
  expect(bodies().map(({ state }) => state)).toEqual(['NM', 'TX']);
  expect(await run(text, '--state', 'WY')).toMatchObject({
    code: 1,
    output: 'The files have no plans for WY.\n',
  });
});

test('the note about prices names the option that settles it', async () => {
  const sheet = 'Plan Code,Plan Type,Deductible,PCP,Flat\nA1,PPO,500,$20,15\n';
  const accept = ['--accept-columns', '--default', 'planYear=2027', '--column', 'Flat=ignore'];
  const { output } = await run(sheet, ...accept, '--dry-run');
  expect(output).toContain("for that column. Add --column 'HEADER=benefit CODE (no deductible)'");
  const columns = ['--column', 'Flat=planCopay', '--column', 'PCP=benefit primary-care (no deductible)'];
  expect((await run(sheet, ...accept.slice(0, -2), ...columns)).output).not.toContain('HEADER=');
  expect(bodies()).toMatchObject([
    { planCostShares: { copay: 15 }, benefits: [{ deductibleApplies: 'no' }] },
  ]);
});

test('--whole-market declares the plans of a table, unless one cannot be read', async () => {
  const silver = `plan,planYear,planType,state,metalLevel,validFrom,deductible,benefit,covered
P,2027,PPO,TX,Silver,2027-01-01,0,X-ray,yes
Q,2027,PPO,TX,Silver,2027-01-01,#N/A,X-ray,yes`;
  const readDeclared = async () =>
    (await (await importer.send('me', 'GET', '/v1/markets/TX/2027')).json()).benchmarkPlans;
  expect((await run(silver, '--whole-market')).output).toContain('No market is declared');
  expect(await readDeclared()).toBeUndefined();
  await run(silver.replace('#N/A', '0'), '--whole-market');
  expect(await readDeclared()).toEqual([
    { kind: 'silver', objectIds: [expect.stringContaining(':P:'), expect.stringContaining(':Q:')] },
  ]);
});

test('a patched copay loses the text that it was filed with', async () => {
  await run(table);
  const [{ objectId, benefits }] = bodies();
  const [{ text, ...rest }] = benefits;
  expect(text).toBeString();
  const patch = { benefits: [{ objectId: rest.objectId, copay: 45 }] };
  await importer.send('me', 'PATCH', `/v1/plans/${objectId}`, patch, { 'if-match': '*' });
  const patched = await (await importer.send('me', 'GET', `/v1/plans/${objectId}`)).text();
  expect(JSON.parse(patched.replaceAll(importer.org, 'example.com')).benefits).toEqual([
    { ...rest, copay: 45 },
  ]);
});

test('--out converts without an API', async () => {
  const out = join(folder, 'out.ndjson');
  expect(await run(table, '--out', out)).toMatchObject({ code: 0 });
  const plans = (await Bun.file(out).text()).trimEnd().split('\n');
  expect(plans.map((plan) => JSON.parse(plan).objectId)).toEqual([
    `${importer.org}:P:2026`,
    `${importer.org}:Q:2026`,
  ]);
  // --out can also write to a named pipe.
  const pipe = join(folder, 'pipe');
  Bun.spawnSync(['mkfifo', pipe]);
  const reader = Bun.spawn(['cat', pipe], { stdout: 'pipe' });
  expect(await run(undefined, '--out', pipe)).toMatchObject({ code: 0 });
  expect(await reader.stdout.text()).toBe(`${plans.join('\n')}\n`);
  expect(bodies()).toEqual([]);
});

test('warns of a plan in a table, also in a dry run', async () => {
  const table =
    'plan,planYear,validFrom,planType,metalLevel,deductible,outOfPocketLimit,benefit,covered,copay\nGOLD,2026,2026-01-01,HMO,Gold,1000,86000,Specialist Visit,Yes,$40\n';
  const output = expect.stringContaining(
    'example.com:GOLD:2026:\n  Against the law: The out-of-pocket maximum of $86,000',
  );
  expect(await run(table, '--dry-run')).toMatchObject({ code: 0, output });
  expect(await run(table)).toMatchObject({ code: 0, output });
});
