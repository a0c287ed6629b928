/** Each test continues with the plan of the previous one. */
import { afterAll, expect, test } from 'bun:test';
import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { everyKind } from '../support/custom.ts';
import { api, call, token } from '../support/planbase.ts';
import { unique } from '../support/plans.ts';
import { planbase } from '../support/start-cli.ts';

const folder = makeFolder();
const org = `${unique()}.example`;
const bearer = await token({ org });
const headers = { authorization: `Bearer ${bearer}`, 'if-match': '*' };
const objectId = `${org}:P:2026`;
const path = `/v1/plans/${objectId}`;
afterAll(() => call('DELETE', path, { headers }));

const run = (...args: string[]) => planbase(folder, [...args, '--url', api, '--token', bearer]);
const read = async () => (await call('GET', path, { headers })).json();
const file = (name: string) => Bun.file(join(folder, name));
const table = `plan,planYear,state,planType,validFrom,deductible,benefit,covered,copay
P,2026,TX,PPO,1/1/2026,0,X-ray,yes,$30
`;

test('a table export says that it lacks custom fields, and importing it keeps them', async () => {
  await file('plans.csv').write(`${table},,,,,,Massage,yes,$10\n`);
  await run('import', 'plans.csv');
  const benefits = (await read()).benefits.map((benefit) => ({ ...benefit, custom: { copay: 3 } }));
  await call('PATCH', path, { headers, body: { custom: everyKind, benefits } });
  const before = await read();
  const { code, errors } = await run('export', '--out', 'out.csv');
  expect(code).toBe(0);
  expect(errors.match(/leaves out custom fields/g)).toHaveLength(1);
  await file('out.csv').write((await file('out.csv').text()).replaceAll('PPO', 'EPO'));
  expect((await run('import', 'out.csv', '--replace')).errors).not.toContain('custom');
  expect(await read()).toEqual({ ...before, custom: everyKind, planType: 'EPO' });
});

test('a JSON export has custom fields, and a field named state does not fool its filter', async () => {
  await run('export', '--out', 'out.ndjson', '--state', 'TX');
  expect(await file('out.ndjson').json()).toEqual(await read());
});

test('a table that removes a benefit says that its fields go, too', async () => {
  await file('plans.csv').write(table);
  const args = ['import', 'plans.csv', '--replace', '--remove-missing', '--overwrite'];
  expect((await run(...args, '--dry-run')).output).toContain('Massage, custom field copay: 3 → removed');
  expect((await run(...args)).errors).toContain(`${objectId} loses 1 custom field.`);
  expect(await read()).toMatchObject({ custom: everyKind, benefits: [{ custom: { copay: 3 } }] });
});

test('a JSON import says which fields it removes, and its undo brings them back', async () => {
  const before = await read();
  await file('plans.ndjson').write(JSON.stringify({ ...before, custom: undefined }));
  const preview = await run('import', 'plans.ndjson', '--dry-run', '--overwrite');
  expect(preview.output).toContain('Custom field costCenter: "0815" → removed');
  const { errors } = await run('import', 'plans.ndjson', '--replace', '--overwrite');
  expect(errors).toContain(`${objectId} loses ${Object.keys(everyKind).length} custom fields.`);
  const [, changeSet] = /undo (\S+)\.$/m.exec(errors);
  expect((await run('undo', changeSet)).output).toContain('To undo it, add --write.');
  expect(await read()).not.toHaveProperty('custom');
  expect(await run('undo', changeSet, '--write')).toMatchObject({ code: 0 });
  expect(await read()).toEqual(before);
});
