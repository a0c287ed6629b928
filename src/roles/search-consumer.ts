import type { Config } from '../config.ts';
import { Claims } from '../consumers/search/claims.ts';
import { consume, consumeClaims } from '../consumers/search/consume-search.ts';
import { countCopies } from '../es/copies.ts';
import { Mappings } from '../es/mappings.ts';
import { WorkGate } from '../lib/work-gate.ts';
import { runAntiEntropy } from '../maintenance/drift/anti-entropy.ts';
import { reconcileIndices, runIndexReconciler } from '../maintenance/drift/index-reconciler.ts';
import { runRebuildController } from '../maintenance/rebuild/rebuild-controller.ts';
import { measureReplicas, measureSearch, type SearchMeter } from '../metrics/search.ts';
import { openBlocking } from '../store/connection.ts';
import { Looks } from '../store/indexing/looks.ts';
import { type Consumer, type ConsumerDeps, runConsumerRole } from './consumer.ts';
import type { Telemetry } from './role.ts';

/** How long a metrics scrape waits for Elasticsearch. The scrape must succeed even while the cluster is frozen. */
const scrapeWaitMs = 1_000;

/** Runs the role `search-consumer`. Returns after a clean stop. */
export function runSearchConsumer(config: Config, telemetry: Telemetry, signal: AbortSignal): Promise<void> {
  const searching = measureSearch(telemetry.metrics);
  const makeConsumer = (deps: ConsumerDeps) => {
    measureReplicas(telemetry.metrics, () => countCopies(deps.search, scrapeWaitMs));
    return searchConsumer(deps, searching);
  };
  return runConsumerRole('search-consumer', makeConsumer, config, telemetry, signal);
}

/**
 * Consumes only while the newest search index has this version's mapping. Otherwise, messages would wait in this
 * process instead of going to one that can index them.
 */
function searchConsumer(deps: ConsumerDeps, searching: SearchMeter): Consumer {
  const claims = new Claims({ ...deps, searching });
  const shared = { ...deps, searching, claims, mappings: new Mappings(deps.search) };
  const name = `search-consumer-${crypto.randomUUID()}`;
  const versionGate = new WorkGate();
  const looks = deps.idleRefreshMs > 0 ? new Looks(deps.store, openBlocking(deps, deps.logger)) : undefined;
  return {
    ready: () => versionGate.isOpen,
    prepare: () => reconcileIndices(deps),
    async backgroundTasks(signal) {
      await Promise.all([
        runRebuildController({ ...shared, name, versionGate }, signal),
        versionGate.runWhileOpen(signal, (own) => consumeClaims(shared, own)),
        versionGate.runWhileOpen(signal, (own) => runAntiEntropy({ ...shared, name }, own)),
        runIndexReconciler({ ...shared, name }, signal),
      ]);
    },
    consume: (more, signal) =>
      versionGate.runWhileOpen(signal, (own) => consume({ ...shared, ...more, looks }, own)),
  };
}
