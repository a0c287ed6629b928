/** Tells an automatic renewal from a client's own choice. In most exports, both are just a policy for the new year. */
import { splitVariant, toShownId } from '../../../src/plan/id.ts';
import type { Renewal } from '../../../src/plan/types.ts';
import type { Client, NewPolicy } from './client.ts';
import { namesPlan } from './find-plan.ts';

/** Whether it takes a quote to tell. An automatic renewal starts on January 1. */
export const mayBeAutomatic = ({ isAutomatic, start }: NewPolicy, { planId }: Client): boolean =>
  isAutomatic ?? (planId !== '' && (start === undefined || start.endsWith('-01-01')));

const toStandardId = (id: string): string => splitVariant(toShownId(id)).standardId.toLowerCase();

/** Whether doing nothing leads to this policy's plan. Without a known successor, that is the current plan. */
export function isSuccessor(policy: NewPolicy, client: Client, renewal: Renewal | undefined): boolean {
  if (toStandardId(policy.planId) === toStandardId(renewal?.objectId ?? client.planId)) return true;
  // An insurer's export may go on using last year's name.
  return (
    renewal?.objectId !== undefined && [renewal, renewal.previous].some((plan) => namesPlan(policy, plan))
  );
}
