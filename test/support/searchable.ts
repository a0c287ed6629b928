import { expect } from 'bun:test';
import { atEnd } from './at-end.ts';
import { call, until } from './planbase.ts';

/**
 * Creates plans, waits until lists and searches include them, and deletes them `atEnd`.
 *
 * @param by headers of their organization
 */
export async function createPlans(
  plans: readonly { readonly objectId: string }[],
  by: Record<string, string> = {},
): Promise<void> {
  const created = await Promise.all(plans.map((body) => call('POST', '/v1/plans', { body, headers: by })));
  expect(created.map(({ status }) => status)).toEqual(plans.map(() => 201));
  const remove = ({ objectId }: { readonly objectId: string }) =>
    call('DELETE', `/v1/plans/${objectId}`, { headers: { ...by, 'if-match': '*' } });
  atEnd(() => Promise.all(plans.map(remove)));
  const revisions = created.map(({ headers }) => Number(headers.get('change-token')));
  const headers = { ...by, 'change-token': String(Math.max(...revisions)) };
  await until(
    'the plans are searchable',
    60_000,
    async () => (await call('GET', '/v1/plans', { headers })).ok,
  );
}
