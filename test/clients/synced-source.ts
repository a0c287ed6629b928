/** A new organization whose job runs `planbase sync`, through a gateway. */
import { join } from 'node:path';
import { makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { token } from '../support/planbase.ts';
import { type Gateway, newCustomer } from './customer.ts';

const header = 'Plan Code,Plan Name,State,Plan Type,Deductible,Specialist Copay,Team';

export const makeRows = (length: number, values = {}) =>
  Array.from({ length }, (_, at) => ({
    code: `P${at}`,
    deductible: 900,
    price: '$63',
    team: 'North',
    ...values,
  }));

export const toSheet = (rows): string =>
  [
    header,
    ...rows.map((row) => `${row.code},Plan ${row.code},TX,PPO,$${row.deductible},${row.price},${row.team}`),
  ]
    .map((line) => `${line}\n`)
    .join('');

export const setPrice = (copay: number) => (plan) =>
  Object.assign(plan.benefits[0], { copay, text: `$${copay} copay` });
export const addStars = (plan) => Object.assign(plan.custom, { stars: 4 });

/** Whether a request commits a transaction. */
export const isCommit = ({ url }: Request): boolean => url.endsWith('/v1/transactions');

let savedColumns: Promise<string> | undefined;

export function openSource(gateway?: Gateway) {
  const customer = newCustomer(gateway);
  const { org } = customer;
  const folder = makeFolder();
  const toPath = (key: string) => `/v1/plans/${org}:${key}:2027`;

  async function start(args: readonly string[], { subject = 'job', url = customer.url } = {}) {
    const target = ['--url', url, '--token', await token({ org, subject })];
    return Bun.spawn([process.execPath, 'cli/main.ts', ...args, ...target], {
      stdio: ['ignore', 'pipe', 'pipe'],
    });
  }
  const run = async (...args: Parameters<typeof start>) => await readEnd(await start(...args));

  async function write(text: string, ending = 'csv'): Promise<string> {
    const path = join(folder, `${crypto.randomUUID()}.${ending}`);
    await Bun.write(path, text);
    return path;
  }

  async function saveColumns(): Promise<string> {
    const path = join(folder, 'columns.json');
    const sheet = await write(toSheet(makeRows(2)));
    await run([
      'import',
      sheet,
      '--dry-run',
      '--accept-columns',
      '--default',
      'planYear=2027',
      '--corrections',
      path,
    ]);
    return await Bun.file(path).text();
  }

  /** Returns the operand and the options with which a sheet is read. */
  async function toSheetArgs(text: string): Promise<string[]> {
    savedColumns ??= saveColumns();
    return [
      await write(text),
      '--corrections',
      await write(await savedColumns, 'json'),
      '--default',
      'planYear=2027',
    ];
  }

  async function sync(args: readonly string[], how?: Parameters<typeof start>[1]) {
    const { code, output, errors } = await run(['sync', '--source', 'catalog', ...args], how);
    return { code, errors, ...JSON.parse(output) };
  }

  /** Returns each plan with its revision, by its key. */
  async function read() {
    const text = await (await customer.as('ann', 'GET', '/v1/exports?hasRevisions=true')).text();
    const lines = text.split('\n').flatMap((line) => (line === '' ? [] : JSON.parse(line)));
    return Object.fromEntries(lines.map((line) => [line.plan.objectId.split(':')[1], line]));
  }

  /** Changes a plan as bob. Without a change, deletes it. */
  async function edit(key: string, change?: (plan) => void): Promise<void> {
    const headers = { 'if-match': '*', 'content-type': 'application/json' };
    const current = await customer.as('bob', 'GET', toPath(key), {
      headers: { 'cache-control': 'no-cache' },
    });
    const plan = await current.json();
    change?.(plan);
    const body = change && JSON.stringify(plan);
    const response = await customer.as('bob', change ? 'PUT' : 'DELETE', toPath(key), { headers, body });
    if (!response.ok) throw new Error(await response.text());
  }

  const syncRows = async (rows, ...options: string[]) =>
    await sync([...(await toSheetArgs(toSheet(rows))), ...options]);
  return { ...customer, start, run, write, toSheetArgs, sync, syncRows, read, edit };
}
