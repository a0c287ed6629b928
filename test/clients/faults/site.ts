import { expect } from 'bun:test';
import { resolve } from 'node:path';
import { canonical } from '../../../src/lib/json/canonical.ts';
import { makeFolder } from '../../support/at-end.ts';
import { readEnd } from '../../support/command.ts';
import { planNumber } from '../../support/plans.ts';
import { until } from '../../support/until.ts';
import { startGateway } from './gateway.ts';
import { org, startServers } from './servers.ts';

export type Site = Awaited<ReturnType<typeof openSite>>;

export const toLines = (values) => values.map((value) => `${JSON.stringify(value)}\n`).join('');
export const parseLines = (text: string) =>
  text
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line));

export const makePlans = (count: number) =>
  Array.from({ length: count }, (_, at) =>
    JSON.parse(JSON.stringify(planNumber(`${at}`)).replaceAll('example.com', org)),
  );

/** Returns a short line for each plan, so that a failed comparison is readable. */
export const summarize = (plans): string[] =>
  plans.map((plan) => `${plan.objectId} ${Bun.hash(canonical(plan))}`).sort();

/** Starts servers, with a gateway for the clients. The test itself calls the API directly. */
export async function openSite() {
  const servers = await startServers();
  const gateway = await startGateway(servers.url);
  const folder = makeFolder();
  const env = {
    ...process.env,
    DEV_CALLED_IN: folder,
    PLANBASE_URL: gateway.url,
    PLANBASE_TOKEN_URL: `${servers.issuer.url}/token`,
    PLANBASE_TOKEN_REQUEST: 'grant_type=client_credentials',
    PLANBASE_CLIENT_ID: 'program',
    PLANBASE_CLIENT_SECRET: 'unchecked',
    PORT: '0',
  };
  const call = (path: string, init = {}, token = servers.token) =>
    fetch(servers.url() + path, {
      ...init,
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/x-ndjson' },
    });
  const start = (program: string, ...args: string[]) =>
    Bun.spawn([program.endsWith('.py') ? 'python3' : process.execPath, resolve(program), ...args], {
      cwd: folder,
      env,
      stderr: 'pipe',
    });
  const readPlans = async () => {
    const lines = parseLines(await (await call('/v1/exports?hasMarks=true')).text());
    expect(lines.at(-1).complete).toBe(true);
    return lines.filter(({ objectId }) => objectId !== undefined);
  };
  return {
    servers,
    gateway,
    folder,
    call,
    start,
    readPlans,
    planbase: (...args: string[]) =>
      readEnd(start('cli/main.ts', ...args, '--url', gateway.url, '--token', servers.token)),
    store: (plans, token?: string) =>
      until('the plans are stored', 60_000, async () => {
        const response = await call(
          '/v1/imports?existing=replace',
          { method: 'POST', body: toLines(plans) },
          token,
        );
        return parseLines(await response.text()).filter(({ outcome }) => outcome).length === plans.length;
      }),
    /** Returns all plans, and what is declared about their markets. */
    async readStore() {
      const plans = await readPlans();
      const names = new Set(plans.flatMap(({ state, planYear }) => (state ? `${state}/${planYear}` : [])));
      const markets = {};
      for (const name of names) {
        const response = await call(`/v1/markets/${name}`);
        markets[name] = response.ok ? await response.json() : response.status;
      }
      return { plans: summarize(plans), markets };
    },
  };
}
