import { plan } from './plan.ts';

export type Send = (method: string, path: string, body?: object, headers?: object) => Promise<Response>;

const put = (objectId: string, more = {}, revision = 0) => ({
  action: 'put',
  objectId,
  revision,
  plan: { ...plan(objectId), ...more },
});

const toHeaders = (changeSet: string) => ({
  'change-set': changeSet,
  'change-reason': `Reason for ${changeSet}`,
  'idempotency-key': `key of ${changeSet}`,
});

export const declaredMarket = '/v1/markets/OK/2027';

/** Sent while no consumer runs. */
export const pendingTransaction = {
  body: { writes: [put('set-pending-1'), put('set-pending-2')] },
  headers: toHeaders('pending-set'),
};

/** Writes transactions with every action, a single write in a change set, and a market's optional plan. */
export async function writeChangeSets(send: Send, settled: () => Promise<unknown>): Promise<void> {
  const transact = async (changeSet: string, writes: object[], more = {}) =>
    (await (await send('POST', '/v1/transactions', { writes, ...more }, toHeaders(changeSet))).json()).items;
  const silver = { state: 'OK', planYear: 2027, metalLevel: 'Silver' };

  const [replaced, deleted, , restored] = await transact('first-set', [
    put('set-replaced'),
    put('set-deleted'),
    put('set-patched'),
    put('set-restored'),
    put('set-benchmark', silver),
  ]);
  await transact('mixed-set', [
    put('set-replaced', { planType: 'replaced' }, replaced.revision),
    { action: 'delete', objectId: 'set-deleted', revision: deleted.revision },
    put('set-created'),
  ]);
  const single = { ...toHeaders('mixed-set'), 'if-match': '*' };
  await send('PATCH', '/v1/plans/set-patched', { planType: 'patched' }, single);

  const [{ objectId, revision }] = await transact('undone-set', [
    put('set-restored', { planType: 'mistaken' }, restored.revision),
  ]);
  await settled();
  await transact('undoing-set', [{ action: 'undo', objectId, revision }]);

  await send('PATCH', declaredMarket, { benchmarkPlans: [{ kind: 'silver', objectIds: ['set-benchmark'] }] });
  await transact('optional-set', [put('set-optional', silver)], { updatesBenchmark: true });
}
