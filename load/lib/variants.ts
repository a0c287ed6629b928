import { check, group } from 'k6';
import type { components } from '../../src/routes/generated/types.ts';
import { transact } from './api.ts';
import { makePlan } from './plans.ts';

type Write = components['schemas']['TransactionWrite'];

/** As many as a silver plan has. */
export const variantCount = 7;

/**
 * Creates and changes a plan's variants together, tries a change with one outdated revision, and deletes all but one.
 *
 * @param first the number of the first variant
 */
export function editVariants(run: string, first: number): void {
  const plans = Array.from({ length: variantCount }, (_, index) => makePlan(run, first + index));
  const putAll = (planType: string, revisions: readonly number[]) =>
    plans.map((plan, index): Write => {
      return {
        action: 'put',
        objectId: plan.objectId,
        revision: revisions[index] ?? 0,
        plan: { ...plan, planType },
      };
    });
  const toRevisions = (items: readonly { revision: number }[]) => items.map(({ revision }) => revision);

  const created = group('create', () => transact(putAll('HMO', [])));
  if (created === undefined) return;
  const changed = group('change', () => transact(putAll('PPO', toRevisions(created))));
  if (changed === undefined) return;
  group('conflict', () =>
    transact(putAll('EPO', toRevisions([...changed.slice(0, -1), ...created.slice(-1)])), 412),
  );
  group('delete', () => {
    const deleted = transact(
      changed.slice(1).map(({ objectId, revision }) => ({ action: 'delete', objectId, revision })),
    );
    // Had the conflict written any variant, its revision would now be outdated.
    check(deleted, { 'transaction: a conflict writes nothing': (items) => items !== undefined });
  });
}
