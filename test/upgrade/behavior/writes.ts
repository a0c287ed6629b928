import type { Random } from '../../../workshop/chaos/random.ts';
import { amounts, randomPlan, words } from '../../search/plans.ts';
import type { Client } from './client.ts';

export const org = 'example.com';
export const market = '/v1/markets/TX/2027';
export const planIds = Array.from({ length: 12 }, (_, at) => `plan${at}-0`);

export function makePlan(random: Random, id: string, planName: string) {
  return {
    ...randomPlan(random, org, id.replace(/-0$/, ''), 'rare'),
    planName,
    planYear: 2027,
    state: random.pick(['TX', 'TX', 'OK']),
    metalLevel: random.pick(['Bronze', 'Silver', 'Gold']),
    premiums: [{ ratingArea: 10, counties: ['48201'], prices: { 0: random.integer(300, 600) } }],
    benefits: words.slice(0, random.integer(0, 3)).map((code) => ({
      _org: org,
      objectId: `${id}-${code}`,
      objectType: 'benefit',
      code,
      name: code,
      covered: true,
      copay: random.pick(amounts),
    })),
  };
}

export async function importPlans(client: Client, plans: readonly object[]): Promise<void> {
  const lines = plans.map((plan) => `${JSON.stringify(plan)}\n`).join('');
  const headers = { 'content-type': 'application/x-ndjson' };
  const { body } = await client.send('POST', '/v1/imports?existing=replace&hasToken=true', lines, headers);
  client.keepToken(body.at(-1).token);
}

/** Writes a plan in one of the ways that the API has, and returns its new name; undefined if it is deleted. */
export async function writePlan(client: Client, random: Random, id: string, round: number) {
  const path = `/v1/plans/${id}`;
  const planName = `${random.pick(words)} ${round}`;
  const plan = makePlan(random, id, planName);
  const stated = {
    'idempotency-key': `key-${round}`,
    'change-set': `set-${round}`,
    'change-reason': 'Trial',
  };
  const { etag } = (await client.get(path)).headers;
  if (etag === undefined) {
    await client.send('POST', '/v1/plans', plan, stated);
    return planName;
  }
  const matching = { ...stated, 'if-match': etag };
  const patch = (type: string, body: object) =>
    client.send('PATCH', path, body, { ...matching, 'content-type': `application/${type}` });
  const transact = (write: object) => {
    const writes = [{ objectId: id, revision: Number(JSON.parse(etag)), ...write }];
    return client.send('POST', '/v1/transactions', { writes }, stated);
  };
  const remove = () => client.send('DELETE', path, undefined, matching);
  const ways = [
    () => client.send('PUT', path, plan, matching),
    () => client.send('PUT', path, plan, { ...matching, prefer: 'return=minimal' }),
    () => patch('json', { planName, benefits: plan.benefits }),
    () => patch('merge-patch+json', { planName, attributes: null }),
    () => patch('json-patch+json', [{ op: 'replace', path: '/planName', value: planName }]),
    () => transact({ action: 'put', plan }),
    () => importPlans(client, [plan]),
    remove,
  ];
  const write = ways[round % ways.length];
  await write();
  // As after a lost answer.
  if (random.chance(0.3)) await write();
  // The entity tag is outdated now.
  await client.send('PATCH', path, { planName: 'too late' }, { 'if-match': etag });
  return write === remove ? undefined : planName;
}
