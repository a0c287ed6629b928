import { join } from 'node:path';
import type { Search } from '../../../src/es/client.ts';
import { Names } from '../../../src/names.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { Place } from '../bench.ts';

/** The ID of the store to which such an index belongs. */
export const storeId = 'bench';

const timeoutMs = 120_000;

export async function untilMerged(search: Search, index: string | string[]): Promise<void> {
  while ((await search.indices.stats({ index }))._all.primaries?.merges?.current) await Bun.sleep(250);
}

/**
 * Creates a search index with the code of a checkout, to fill it directly. The rest of the pipeline would take several
 * times as long, and hide the cost of indexing.
 */
export async function openOwnIndex({ elasticsearchUrl, started }: Place, root: string, namePrefix: string) {
  const load = (file: string) => import(join(root, 'src/es', file));
  const { openSearch }: typeof import('../../../src/es/client.ts') = await load('client.ts');
  const { ensureGeneration }: typeof import('../../../src/es/generation.ts') = await load('generation.ts');
  const { planDocuments }: typeof import('../../../src/es/documents.ts') = await load('documents.ts');
  const { encodeSteps, sendBulk }: typeof import('../../../src/es/bulk.ts') = await load('bulk.ts');
  const search = openSearch([elasticsearchUrl], timeoutMs, new Names(namePrefix));
  started.defer(() => search.close());
  const index = `${search.names.plans}-1`;
  await ensureGeneration(search, { index, store: storeId, shards: 1 });
  const encode = (plan: Plan, revision = '1') => {
    const snapshot = {
      plan: plan.objectId,
      revision,
      body: JSON.stringify(plan),
      bucket: 0,
      checksum: 0,
    };
    const step = { action: 'index', index, routing: plan.objectId, version: revision } as const;
    return encodeSteps(
      planDocuments(snapshot).map(({ id, source }) => ({ ...step, id, source: JSON.stringify(source) })),
    );
  };
  return {
    search,
    index,
    /** Returns when searches find the plans. */
    async write(plans: readonly Plan[], revisions: readonly string[] = []) {
      const results = await sendBulk(
        { search },
        plans.map((plan, at) => encode(plan, revisions[at])),
        true,
      );
      const failed = results.find(({ result }) => result !== 'done');
      if (failed !== undefined) throw new Error(`A document was not indexed: ${Bun.inspect(failed)}`);
    },
  };
}
