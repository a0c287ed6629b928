import { openSearch } from '../../src/es/client.ts';
import { createLogger } from '../../src/lib/log.ts';
import type { AuditOptions } from '../../src/maintenance/audit/compare.ts';
import { compareLive } from '../../src/maintenance/audit/compare-live.ts';
import type { Counts, Finding } from '../../src/maintenance/audit/finding.ts';
import type { Names } from '../../src/names.ts';
import { closeStore, openStore, untilReady } from '../../src/store/connection.ts';
import { readBirth } from '../../src/store/identity.ts';

export interface Audited {
  readonly counts: Counts;
  readonly findings: readonly Finding[];
  /** The first number that Redis has issued since it lost its data, if ever. All earlier revisions are lost. */
  readonly born: string;
}

/** Audits the live index and the history. */
export async function runAudit(
  redis: Parameters<typeof openStore>[0],
  elasticsearchUrls: readonly string[],
  options: Pick<AuditOptions, 'onProgress' | 'pauseMs'> & { readonly names?: Names } = {},
): Promise<Audited> {
  const { names, ...how } = options;
  const store = openStore(redis, createLogger('audit', 'silent'), names);
  const search = openSearch(elasticsearchUrls, 30_000, names);
  const findings: Finding[] = [];
  try {
    await untilReady(store.redis, 10_000);
    const onFinding = (finding: Finding) => void findings.push(finding);
    const { counts } = await compareLive({ store, search }, { ...how, history: true, onFinding });
    return { counts, findings, born: await readBirth(store) };
  } finally {
    await search.close();
    closeStore(store);
  }
}
