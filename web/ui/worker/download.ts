/** The workbooks of plans, which `check.ts` reads back. */

import { CatalogTable } from '../../../insurance/plan-files/catalog/catalog-table.ts';
import { getOrAdd } from '../../../insurance/plan-files/cms/values.ts';
import { type PlanAtRevision, PlanTable } from '../../../insurance/plan-files/table/plan-table.ts';
import { listSiblingIds } from '../../../insurance/rules/checks/variants.ts';
import { count } from '../../../src/lib/count.ts';
import { toRevision } from '../../../src/lib/entity-tag.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { inGroups } from '../../../src/lib/groups.ts';
import type { components } from '../../../src/routes/generated/types.ts';
import type { FilesApi } from './api.ts';

type Page = components['schemas']['PlanPage'];

export interface Downloaded {
  readonly file: Blob;
  /** Plans that a table cannot hold, with the reason. */
  readonly left: readonly string[];
  /** What the workbook lacks of the plans in it. */
  readonly omission?: string | undefined;
  /** Whether no plan is in the workbook, so that it is not worth saving. */
  readonly isEmpty?: boolean;
  /** Sums up `left` and `omission`, and says what to do. */
  readonly warning?: string;
}

/** With their variants, so many plans take about 1 GB of memory. */
const maxPlans = 1_000;
/** The most that a list returns with whole plans. */
const pageSize = 20;
const maxNamedPlans = 3;

/** @param query the parameters of `listPlans`. Each plan that it finds comes with all its variants. */
export async function download(
  api: FilesApi,
  query: string,
  onProgress: (variants: number) => void,
  hasRowPerPlan = false,
): Promise<Downloaded> {
  const table = hasRowPerPlan ? new CatalogTable() : new PlanTable();
  const [plans, left]: [PlanAtRevision[], string[]] = [[], []];
  const groups = [...(await listVariants(api, query))].flatMap(([org, all]) =>
    inGroups([...all], pageSize).map((objectIds) => ({ org, objectIds })),
  );
  for (const { org, objectIds } of groups) {
    const parameters = new URLSearchParams([
      ['org', org],
      ...objectIds.map((objectId) => ['objectId', objectId]),
    ]);
    const page = await api.get<Page>(`/v1/plans?${parameters}&include=plan&limit=${pageSize}`);
    for (const objectId of objectIds) {
      const { plan, etag } = page?.items.find((item) => item.objectId === objectId) ?? {};
      if (plan === undefined) continue;
      const found = { plan, revision: toRevision(etag) };
      const loss = table.add(found);
      if (loss === undefined) plans.push(found);
      else left.push(`${plan.planName ?? plan.objectId}: ${loss}.`);
    }
    onProgress(plans.length);
  }
  const { omission } = table;
  const isEmpty = plans.length === 0;
  const lacksSomething = left.length > 0 || omission !== undefined;
  const sentences = [
    isEmpty && 'Nothing was downloaded.',
    left.length > 0 && describeLeft(left, hasRowPerPlan),
    omission,
    lacksSomething && !hasRowPerPlan && '“One row per plan” holds every plan, and its custom fields.',
  ];
  const warning = sentences.filter(Boolean).join(' ');
  return { file: await table.toWorkbook(() => plans), left: [...new Set(left)], omission, isEmpty, warning };
}

function describeLeft(left: readonly string[], hasRowPerPlan: boolean): string {
  const examples = [...new Set(left)].slice(0, maxNamedPlans);
  const lead = examples.length < left.length ? 'For example, ' : '';
  return `${count(left.length, 'plan does', 'plans do')} not fit in a workbook with one row per ${hasRowPerPlan ? 'plan' : 'benefit'}. ${lead}${examples.join(' ')}`;
}

/** Returns, by organization, the IDs of the list's plans and of the variants that they may have, in the list's order. */
async function listVariants(api: FilesApi, query: string): Promise<Map<string, Set<string>>> {
  const parameters = new URLSearchParams(
    [...new URLSearchParams(query)].filter(([name, value]) => name !== 'include' || value !== 'plan'),
  );
  parameters.delete('cursor');
  parameters.set('limit', '100');
  const byOrg = new Map<string, Set<string>>();
  for (let plans = 0; ; ) {
    const page = await api.get<Page>(`/v1/plans?${parameters}`);
    for (const item of page?.items ?? []) {
      const objectIds = getOrAdd(byOrg, item._org, () => new Set());
      if (objectIds.has(item.objectId)) continue;
      if (++plans > maxPlans)
        throw new ExplainedError(
          `A workbook holds up to ${count(maxPlans, 'plan')}. Add a filter, such as a state or an insurer, or use the command "planbase export".`,
        );
      for (const objectId of [item.objectId, ...listSiblingIds(item)].sort()) objectIds.add(objectId);
    }
    if (page?.cursor === undefined) return byOrg;
    parameters.set('cursor', page.cursor);
  }
}
