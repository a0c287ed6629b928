import type { Api } from '../../local/api.ts';
import { type Endpoints, toRedisAddress } from '../../local/endpoints.ts';
import { compareHistory, readHistory } from '../journal/history.ts';
import { readPipeline } from '../journal/pipeline.ts';
import { comparePlans, listDifferences, type Version, type Versions } from '../journal/plans.ts';
import { runAudit } from './audit.ts';
import type { Client } from './client.ts';
import { wasLost, withoutLost } from './loss.ts';
import type { Organization } from './organizations.ts';

const pollMs = 500;

/** An organization with its clients and its replica. */
export interface Group {
  readonly organization: Organization;
  /** Reaches the API without the proxies that faults can disturb. */
  readonly api: Api;
  readonly clients: readonly Client[];
  /** Returns a copy of the organization's plans, maintained by export and feed. */
  readonly readReplica: () => Promise<Versions>;
}

/** What is wrong, by the name of the check: a line of text for each finding, or their number. */
export type Findings = ReadonlyMap<string, readonly string[] | number>;

export interface Verdict {
  readonly findings: Findings;
  /** Acknowledged writes that were lost when Redis came back empty. */
  readonly lostWithRedis: number;
  /** Revisions of writes whose clients got no answer. */
  readonly unansweredButDone: number;
}

/** Compares journals, store, history, replicas and index with each other. Call this when nothing is pending. */
export async function judge(endpoints: Endpoints, admin: Api, groups: readonly Group[]): Promise<Verdict> {
  const { findings: audited, born } = await runAudit(toRedisAddress(endpoints), endpoints.elasticsearchUrls);
  const listAudited = (isWanted: (kind: string) => boolean) =>
    audited.filter(({ kind }) => isWanted(kind)).map((finding) => JSON.stringify(finding));
  const lost = listAudited((kind) => kind === 'missing-revision');
  const orphans = listAudited((kind) => kind === 'orphan');
  const documents = listAudited((kind) => kind !== 'missing-revision' && kind !== 'orphan');
  const unexplained: string[] = [];
  const replicas: string[] = [];
  let unansweredButDone = 0;
  for (const { organization, api, clients, readReplica } of groups) {
    const last = new Map<string, Version | undefined>();
    for (const { plans, journal } of clients) {
      const writes = Map.groupBy(withoutLost(journal, born), ({ plan }) => plan);
      for (const plan of plans) {
        const compared = compareHistory(await readHistory(api, plan), writes.get(plan) ?? []);
        lost.push(...compared.lost);
        unexplained.push(...compared.unexplained);
        unansweredButDone += compared.unanswered;
        last.set(plan, compared.last);
      }
    }
    const { stored, store, search, others } = await comparePlans(api, organization.org, last, 0);
    lost.push(...store);
    documents.push(...search);
    unexplained.push(...others.map((plan) => `${plan} was written by no client`));
    replicas.push(...listDifferences(stored, await readReplica()));
  }
  const clients = groups.flatMap((group) => group.clients);
  // Answers about a revision that was lost with Redis were right at the time.
  const wrongAnswers = clients.flatMap((client) =>
    client.wrongAnswers.filter((each) => !wasLost(each, born)),
  );
  const { deadLetters, failed } = await countFailures(admin);
  return {
    findings: new Map<string, readonly string[] | number>([
      ['writes lost', lost],
      ['revisions that nobody wrote', unexplained],
      ['plans wrong in the replicas', replicas],
      ['documents wrong', documents],
      ['orphans', orphans],
      ['dead letters', deadLetters],
      ['failed', failed],
      ['wrong answers', wrongAnswers.map(({ line }) => line)],
    ]),
    lostWithRedis: clients.flatMap(({ acknowledged }) => acknowledged.filter((each) => wasLost(each, born)))
      .length,
    unansweredButDone,
  };
}

/** Counts dead letters and failed plans. Waits until the broker's numbers are newer than this call. */
async function countFailures(admin: Api): Promise<{ deadLetters: number; failed: number }> {
  const first = await readPipeline(admin);
  for (;;) {
    const { search, history, broker, deadLetters } = await readPipeline(admin);
    if (broker !== undefined && broker.observedAt > first.observedAt) {
      return { deadLetters: broker.deadLetters + deadLetters.stored, failed: search.failed + history.failed };
    }
    await Bun.sleep(pollMs);
  }
}
