/** The workbooks of plans, which `check.ts` reads back. */

import { listSiblingIds } from '../../../files/checks/variants.ts';
import { CatalogTable } from '../../../files/plans/catalog/catalog-table.ts';
import { fitsPlanTable } from '../../../files/plans/table/find-loss.ts';
import { type PlanAtRevision, PlanTable } from '../../../files/plans/table/plan-table.ts';
import { count } from '../../../src/lib/count.ts';
import { toRevision } from '../../../src/lib/entity-tag.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { getOrAdd } from '../../../src/lib/get-or-add.ts';
import { inGroups } from '../../../src/lib/groups.ts';
import { allVariants } from '../../../src/plan/id.ts';
import type { Plan } from '../../../src/plan/types.ts';
import type { components } from '../../../src/routes/generated/types.ts';
import type { FilesApi } from './api.ts';

type Page = components['schemas']['PlanPage'];

export interface DownloadRequest {
  /** The parameters of `listPlans`. */
  readonly query: string;
  /** Whether the list has a row for each variant. Otherwise, a row stands for a plan with all its variants. */
  readonly hasVariantRows: boolean;
  readonly hasRowPerPlan: boolean;
  /** A write that the workbook must include. */
  readonly revision?: number;
}

export interface Downloaded {
  readonly file: Blob;
  /** Whether no plan is in the workbook, so that it is not worth saving. */
  readonly isEmpty: boolean;
  /** Names the listed plans that the workbook cannot hold, if there are any. */
  readonly left: string | undefined;
  /** What the workbook lacks of the plans in it. */
  readonly omission: string | undefined;
  /** The organizations whose plans it has. */
  readonly orgs: readonly string[];
}

/** So many plans take about 1 GB of memory if they are as large as those of CMS. Each variant counts as one. */
const maxPlans = 7_000;
/** The most that a list returns with whole plans. */
const pageSize = 20;
const maxNamedPlans = 3;

export async function download(api: FilesApi, request: DownloadRequest): Promise<Downloaded> {
  const { hasRowPerPlan } = request;
  const table = hasRowPerPlan ? new CatalogTable() : new PlanTable();
  const [plans, left]: [PlanAtRevision[], string[]] = [[], []];
  const groups = [...(await listVariants(api, request))].flatMap(([org, all]) =>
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
      else left.push(nameLeft(plan, hasRowPerPlan || fitsPlanTable(plan) ? loss : undefined));
    }
  }
  return {
    file: await table.toWorkbook(() => plans),
    isEmpty: plans.length === 0,
    left: left.length === 0 ? undefined : describeLeft(left, hasRowPerPlan),
    omission: table.omission,
    orgs: [...new Set(plans.map(({ plan }) => plan._org))],
  };
}

/** @param reason undefined if it is a value of the plan, which the table names only by its place in the JSON */
const nameLeft = ({ planName, objectId }: Plan, reason: string | undefined): string =>
  `${planName ?? objectId}${reason === undefined ? '' : ` (${reason})`}`;

function describeLeft(left: readonly string[], hasRowPerPlan: boolean): string {
  const names = [...new Set(left)];
  const shown = names.length > maxNamedPlans ? [...names.slice(0, maxNamedPlans), 'others'] : names;
  const sentence = `${count(left.length, 'plan does', 'plans do')} not fit in a workbook with one row per ${hasRowPerPlan ? 'plan' : 'benefit'}: ${new Intl.ListFormat('en-US').format(shown)}.`;
  return hasRowPerPlan ? sentence : `${sentence} “One row per plan” holds every plan.`;
}

/** Returns, by organization, the IDs that the rows of the list stand for, in the list's order. Some may not exist. */
async function listVariants(api: FilesApi, { query, hasVariantRows, revision }: DownloadRequest) {
  const parameters = new URLSearchParams(
    [...new URLSearchParams(query)].filter(([name, value]) => name !== 'include' || value !== 'plan'),
  );
  parameters.delete('cursor');
  parameters.set('limit', '100');
  const byOrg = new Map<string, Set<string>>();
  const headers = revision === undefined ? {} : { 'change-token': `${revision}` };
  for (;;) {
    const page = await api.get<Page>(`/v1/plans?${parameters}`, { headers });
    for (const item of page?.items ?? []) {
      const objectIds = getOrAdd(byOrg, item._org, () => new Set());
      for (const id of [item.objectId, ...(hasVariantRows ? [] : listSiblingIds(item))].sort())
        objectIds.add(id);
    }
    if ([...byOrg.values()].reduce((sum, { size }) => sum + size, 0) > maxPlans)
      throw new ExplainedError(
        `A workbook holds up to ${count(maxPlans, 'plan')}, or ${count(maxPlans / allVariants.length, 'plan')} with all their variants. Add a filter, such as a state or an insurer, or use the command "planbase export".`,
      );
    if (page?.cursor === undefined) return byOrg;
    parameters.set('cursor', page.cursor);
  }
}
