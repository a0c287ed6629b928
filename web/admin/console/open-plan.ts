import type { Changes } from '../../address/query.ts';
import { readQuery } from '../../navigation/location.ts';
import { nameOrg } from '../../organization.ts';

/**
 * Returns the parameters that open a plan in the sheet, which shows any plan, also to those who may only read.
 *
 * @param org the plan's organization; undefined if it is not known
 */
export function toPlan(plan: string, org: string | undefined): Changes {
  const owner = nameOrg(org) ?? '';
  // The plans that are selected in the list are those of one organization.
  const keepsSelection = owner === (readQuery().get('owner') ?? '');
  return { view: 'sheet', plan, owner, list: 'all', ...(!keepsSelection && { compare: '' }) };
}
