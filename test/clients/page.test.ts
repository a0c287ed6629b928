import { Database } from 'bun:sqlite';
import { expect, test } from 'bun:test';
import { join, relative, resolve } from 'node:path';
import { openInstance } from '../../local/instance.ts';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { newCustomer } from './customer.ts';
import { readSnippets } from './snippets.ts';

const folder = makeFolder();

test('the settings are those of ./dev up', () => {
  const { ports, root, secretFolder } = openInstance('dev', {});
  const settings = readSnippets('sh');
  expect(settings).toContain(`PLANBASE_URL=http://127.0.0.1:${ports.api}\n`);
  expect(settings).toContain(`PLANBASE_TOKEN_URL=http://127.0.0.1:${ports.issuer}/token\n`);
  expect(settings).toContain(`$(cat ${relative(root, secretFolder)}/client-secret)`);
});

const customer = newCustomer();
await customer.loadExamples();

/** Returns what the program has printed. */
async function runPython(program: string): Promise<string> {
  const child = Bun.spawn(['python3', resolve(program)], {
    cwd: folder,
    env: { ...process.env, ...customer.env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const { code, output, errors } = await readEnd(child);
  expect([code, errors]).toEqual([0, '']);
  return output;
}

interface Plan {
  readonly objectId: string;
}
const byId = (a: Plan, b: Plan) => a.objectId.localeCompare(b.objectId);

async function listPlans(): Promise<Plan[]> {
  const lines = (await (await customer.as('ann', 'GET', '/v1/exports')).text()).trim().split('\n');
  return lines.map((line) => JSON.parse(line));
}

test('the Python quickstart finds its plan by the patched deductible, and leaves no plan behind', async () => {
  const before = await listPlans();
  expect(await runPython('examples/quickstart.py')).toBe('Maple Saver\n');
  expect(await listPlans()).toEqual(before);
});

test('the mirror has all plans, and follows their changes', async () => {
  const readMirror = async () => {
    await runPython('examples/mirror.py');
    using copy = new Database(join(folder, 'plans.db'), { readonly: true });
    const rows = copy.query<{ plan: string }, []>('select plan from plans').all();
    return rows.map(({ plan }) => JSON.parse(plan)).sort(byId);
  };
  expect(await readMirror()).toEqual((await listPlans()).sort(byId));
  const headers = { 'if-match': '*', 'content-type': 'application/json' };
  const path = `/v1/plans/${customer.org}:LHT-100:2026`;
  await customer.as('ann', 'PATCH', path, { headers, body: '{"planType":"EPO"}' });
  const [other] = (await listPlans()).filter(({ objectId }) => !path.endsWith(objectId));
  await customer.as('ann', 'DELETE', `/v1/plans/${other?.objectId}`, { headers });
  expect(await readMirror()).toEqual((await listPlans()).sort(byId));
});
