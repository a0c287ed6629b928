import { org } from '../../contracts/consumers/plans.ts';
import { toPlanPath } from '../../files/writes/send.ts';
import { type Answer, type Api, call, mapEach, type Request, read, readList } from '../../local/api.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { inGroups } from '../../src/lib/groups.ts';
import type { components } from '../../src/routes/generated/types.ts';

type Listed = components['schemas']['Manifest']['items'][number];

const maxWrites = 50;

/** Sends a write, and waits until searches show it. Throws if it is refused, or takes too long. */
export async function writeAndWait(
  api: Api,
  method: string,
  path: string,
  request: Request,
): Promise<Answer> {
  const headers = { ...request.headers, prefer: 'wait=30' };
  const answer = await call(api, method, path, { ...request, headers, withinMs: 40_000 });
  if (answer.status >= 300)
    throw new ExplainedError(`${method} ${path} returned ${answer.status}: ${answer.text}`);
  if (answer.headers.get('indexing-state') !== 'searchable')
    throw new ExplainedError(`Searches don't show ${method} ${path} yet. Check ./dev status.`);
  return answer;
}

/**
 * Deletes every plan of the organization that pacts are verified in. Throws, and deletes nothing, if the token can see
 * the plans of another one, because a pact's requests could then change those.
 */
export async function emptyOrganization(api: Api): Promise<void> {
  const plans = await readList<Listed>(api, '/v1/manifest');
  await mapEach(plans, ({ objectId }) => requireOwn(api, objectId));
  const deletes = plans.map(({ objectId, revision }) => ({ action: 'delete', objectId, revision }));
  await mapEach(inGroups(deletes, maxWrites), (writes) =>
    writeAndWait(api, 'POST', '/v1/transactions', { body: { writes } }),
  );
}

async function requireOwn(api: Api, objectId: string): Promise<void> {
  const plan = await read(api, toPlanPath(objectId));
  const owner: string = plan === undefined ? org : JSON.parse(plan.text)._org;
  if (owner === org) return;
  throw new ExplainedError(
    `The token for ${org} can also access the plans of ${owner}, which a pact could change. ` +
      'Use an instance that keeps organizations apart, or one without other plans.',
  );
}
