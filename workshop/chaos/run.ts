import type { Api } from '../../local/api.ts';
import type { Control } from '../../local/control.ts';
import { type Endpoints, toRedisAddress } from '../../local/endpoints.ts';
import type { Environment, Instance } from '../../local/instance.ts';
import { defaultTokenRequest, fetchToken, type TokenRequest } from '../../local/token.ts';
import { createLogger } from '../../src/lib/log.ts';
import type { Print } from '../../src/lib/terminal/print.ts';
import { closeStore, openStore } from '../../src/store/connection.ts';
import { untilIdle } from '../journal/pipeline.ts';
import { Bank, bankOrg } from './bank.ts';
import { Client } from './client.ts';
import { type InjectedFault, injectFaults } from './inject-faults.ts';
import { type Group, judge, type Verdict } from './judge.ts';
import type { Network } from './network.ts';
import { organizations } from './organizations.ts';
import { findOutages, type Outage } from './outages.ts';
import { keepReplica } from './replica.ts';
import type { PlannedFault } from './schedule.ts';
import { untilSearchable } from './searchable.ts';

/** Far longer than the longest backoff plus the slowest start of an engine. */
export const searchableWithinMs = 180_000;

/** The instance must be up, and its roles must use the proxies of the network. */
interface RunDeps {
  readonly instance: Instance;
  readonly env: Environment;
  readonly control: Control;
  readonly endpoints: Endpoints;
  readonly network: Network;
  readonly seed: number;
  readonly lengthMs: number;
  readonly schedule: readonly PlannedFault[];
  readonly print: Print;
}

/** The results of a run. */
export interface Report extends Verdict {
  readonly faults: readonly InjectedFault[];
  readonly outages: readonly Outage[];
  /** Documents that were sent to the search index, for each distinct one. Crashes and outages also repeat some. */
  readonly sentPerNeeded: number;
  /** Number of requests without an answer, by status or name of the error. */
  readonly unanswered: ReadonlyMap<string, number>;
  /** From the last fault or write until nothing was pending; undefined if that took too long. */
  readonly idleAfterMs: number | undefined;
  readonly organizations: readonly OrganizationReport[];
}

/** The results of one organization. */
export interface OrganizationReport {
  readonly org: string;
  readonly clients: readonly Client[];
  /** From the last fault or write until everything was searchable; undefined if that took too long. */
  readonly searchableAfterMs: number | undefined;
}

/**
 * Writes for at least `lengthMs` while it injects the faults of the schedule, waits until nothing is pending, and
 * checks all data. Rejects when a part does not recover.
 */
export async function runChaos(deps: RunDeps): Promise<Report> {
  const { instance, env, endpoints, network, seed, lengthMs, schedule, print } = deps;
  const toApi = async (request: Partial<TokenRequest>): Promise<Api> => {
    const token = await fetchToken(instance, env, { ...defaultTokenRequest, ...request });
    return { url: endpoints.apiUrl, token };
  };
  const admin = await toApi({ scope: 'plans:admin' });
  const acknowledgedMs: number[] = [];
  const unanswered = new Map<string, number>();
  const groups: Group[] = [];
  let number = 0;
  for (const organization of organizations) {
    const api = await toApi({ org: organization.org, subject: organization.org });
    const newClient = (position: number) =>
      new Client({
        number: number++,
        position,
        seed,
        organization,
        apis: network.apiUrls.map((url) => ({ url, token: api.token })),
        onAcknowledged: () => acknowledgedMs.push(nowMs()),
        onUnanswered: (reason) => unanswered.set(reason, (unanswered.get(reason) ?? 0) + 1),
      });
    const clients = Array.from({ length: organization.clients }, (_, position) => newClient(position));
    groups.push({ organization, api, clients, readReplica: keepReplica(api) });
  }

  const store = openStore(toRedisAddress(endpoints), createLogger('bank', 'silent'));
  using _store = { [Symbol.dispose]: () => closeStore(store) };
  const { token } = await toApi({ org: bankOrg });
  const listApis = () => network.apiUrls.map((url) => ({ url, token }));
  const bank = new Bank({ listApis, store, backupEveryMs: 5_000, seed });

  const beganMs = performance.now();
  const nowMs = () => performance.now() - beganMs;
  const ending = new AbortController();
  const writing = ending.signal;
  const written = groups.map(async ({ clients }) => {
    await Promise.all(clients.map((client) => client.run(writing)));
    return nowMs();
  });
  const banking = bank.run(writing);
  const onFault = (text: string) => print(`${(nowMs() / 1_000).toFixed(1).padStart(7)} s  ${text}`);
  const injected = injectFaults({ ...deps, nowMs, onFault }, schedule);
  // A fault waits for the recovery from the one before it, so the last ones can be late. They need writes, too.
  const [faults] = await Promise.all([injected, Bun.sleep(lengthMs)]).finally(() => ending.abort());
  const overMs = Math.max(lengthMs, ...faults.map(({ untilMs }) => untilMs));
  const reports = groups.map(async ({ organization, api, clients }, i): Promise<OrganizationReport> => {
    const fromMs = Math.max(overMs, (await written[i]) ?? 0);
    const plans = clients.flatMap((client) => client.plans);
    const isSearchable = await untilSearchable(api, plans, searchableWithinMs);
    return { org: organization.org, clients, searchableAfterMs: isSearchable ? nowMs() - fromMs : undefined };
  });
  await Promise.all([...written, banking]);

  print('Waiting until nothing is pending …');
  const idle = await untilIdle(admin, searchableWithinMs, print);
  const idleAfterMs = idle ? nowMs() - overMs : undefined;
  const reported = await Promise.all(reports);
  print('Comparing …');
  print(`The bank test made ${bank.counts.moves} transactions and ${bank.counts.backups} backups.`);
  const verdict = await judge(endpoints, admin, groups);
  return {
    ...verdict,
    findings: new Map([...verdict.findings, ['faults in the bank test', await bank.audit()]]),
    faults,
    sentPerNeeded: network.documents.ratio,
    unanswered,
    idleAfterMs,
    organizations: reported,
    outages: findOutages(acknowledgedMs, faults),
  };
}
