import { rmSync } from 'node:fs';
import { Redis } from 'ioredis';
import { everyKind } from '../../support/custom.ts';
import { until } from '../../support/until.ts';
import { checkOut } from '../check-out.ts';
import { drugFiles, importOrg, listImports } from '../imports.ts';
import type { Change, Line } from '../store.ts';
import { pendingTransaction, type Send, writeChangeSets } from './change-sets.ts';
import { companyOrg, writeCompany } from './company.ts';
import { withWriterName, writeFacts } from './facts.ts';
import { plan } from './plan.ts';
import { sharingOrgs, writeSharedIds } from './shared-ids.ts';

const consumers = ['search-consumer-1', 'search-consumer-2', 'history-consumer'];
const env = {
  ...process.env,
  PLANBASE_ROLE_VARIABLES: JSON.stringify(
    Object.fromEntries([...consumers, 'relay'].map((name) => [name, { RETRY_DELAYS_MS: '100' }])),
  ),
};

const benefit = {
  _org: 'example.com',
  objectId: 'has-benefits-visit',
  objectType: 'benefit',
  code: 'visit',
  name: 'Visit',
  covered: true,
  copay: 30,
  text: '$30',
  otherTiers: [{ tier: 'out-of-network', coinsurance: 0.4 }],
};

/** Rates by age in one rating area, and family tiers in another. */
const premiums = [
  {
    ratingArea: 10,
    counties: ['48201'],
    zipCodes: { '48157': ['77406', '774'] },
    validFrom: '2026-01-01',
    validTo: '2026-06-30',
    prices: { '0': 306.15, '21': 400.2, '40': 511.46, '64': 1200.6 },
    tobaccoPrices: { '21': 440.22, '64': 1320.66 },
  },
  { ratingArea: 3, counties: ['48453'], familyPrices: { adult: 410.5, couple: 821 } },
];

/**
 * Writes a small store with a release's own `./dev`, and records its backup and what Redis and Elasticsearch contain.
 * It has every operation, trimmed and pending changes, removed and moved objects, deleted plans, idempotency keys,
 * transactions, change sets, marks, writers' names, market declarations, drug lists and names, custom fields, IDs that
 * organizations share, records of sources, a schema, search keys, and a dead letter of each projection.
 */
export async function recordStore(commit: string, file: string, backup: string): Promise<void> {
  const checkout = checkOut(commit, env);
  const { dev } = checkout;
  // An interrupted attempt leaves both behind.
  dev('down', '--purge');
  rmSync(backup, { recursive: true, force: true });
  try {
    dev('up', '--detach');
    const lines = await record(commit, checkout, backup);
    await Bun.write(file, Bun.gzipSync(lines.map((line) => `${JSON.stringify(line)}\n`).join('')));
  } finally {
    dev('down', '--purge');
  }
}

async function record(
  commit: string,
  { dev, folder }: ReturnType<typeof checkOut>,
  backup: string,
): Promise<Line[]> {
  const addresses = new Map(
    dev('env')
      .split('\n')
      .map((line) => [line.slice(0, line.indexOf('=')), line.slice(line.indexOf('=') + 1)]),
  );
  const redis = new Redis(addresses.get('REDIS_URL') ?? '');
  const [elasticsearch] = (addresses.get('ELASTICSEARCH_URLS') ?? '').split(',');
  const api = addresses.get('API_URL');
  const tokens = new Map(
    [...sharingOrgs, companyOrg].map((org) => {
      const scope = 'plans:read plans:write plans:admin';
      return [org, dev('token', '--org', org, '--subject', `writer of ${org}`, '--scope', scope)];
    }),
  );

  async function send(method: string, path: string, body?: object, headers = {}, org = 'example.com') {
    const response = await fetch(api + path, {
      method,
      headers: {
        authorization: `Bearer ${tokens.get(org)}`,
        ...(body && { 'content-type': 'application/json' }),
        ...headers,
      },
      ...(body && { body: JSON.stringify(body) }),
    });
    if (!response.ok)
      throw new Error(`${method} ${path} returned ${response.status}: ${await response.text()}`);
    return response;
  }
  /** Returns the entity tag. */
  async function write(method: string, id: string, body?: object, headers = {}, org?: string) {
    const path = method === 'POST' ? '/v1/plans' : `/v1/plans/${encodeURIComponent(id)}`;
    return (await send(method, path, body, headers, org)).headers.get('etag') ?? '';
  }
  const create = (plan: { readonly objectId: string; readonly _org: string }, key?: string) =>
    write('POST', plan.objectId, plan, key === undefined ? {} : { 'idempotency-key': key }, plan._org);
  const merge = { 'content-type': 'application/merge-patch+json' };
  const search = async (method: string, path: string, body?: unknown) => {
    const response = await fetch(elasticsearch + path, {
      method,
      headers: { 'content-type': 'application/json' },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
    if (!response.ok) throw new Error(`${method} ${path} returned ${response.status}`);
    return response.json();
  };
  const reject = (index: string, pipeline: string | null) =>
    search('PUT', `/${index}/_settings`, { 'index.default_pipeline': pipeline });
  const key = (name: string) => `{planbase}:${name}`;
  const settled = () =>
    until('nothing is pending', 60_000, async () => {
      return (await redis.zcard(key('pending'))) + (await redis.zcard(key('pending:history'))) === 0;
    });

  // Complete changes, which have left the stream.
  let tag = await create(plan('every-operation'), 'first key');
  tag = await write('PATCH', 'every-operation', { planType: 'outOfNetwork' }, { ...merge, 'if-match': tag });
  const jsonPatch = [{ op: 'replace', path: '/planCostShares/copay', value: 7 }];
  const asJsonPatch = { 'content-type': 'application/json-patch+json', 'if-match': tag };
  tag = await write('PATCH', 'every-operation', jsonPatch, asJsonPatch);
  const byId = { linkedPlanServices: plan('every-operation', { services: [8] }).linkedPlanServices };
  tag = await write('PATCH', 'every-operation', byId, { 'if-match': tag });
  await write('PUT', 'every-operation', plan('every-operation', { services: [1, 2] }), { 'if-match': tag });
  await write('DELETE', 'deleted', undefined, { 'if-match': await create(plan('deleted')) });
  await write('DELETE', 'created-twice', undefined, { 'if-match': await create(plan('created-twice')) });
  await create(plan('created-twice', { services: [1, 2, 3] }), 'second key');
  const many = Array.from({ length: 40 }, (_, index) => index);
  tag = await create(plan('large', { services: many }));
  tag = await write('PUT', 'large', plan('large', { services: many.slice(10) }), { 'if-match': tag });
  await create(plan('has-moved-object', { services: [], moved: 'large-service-3' }));
  await create(plan('b:1', { org: 'b.example' }), 'first key');
  await create(plan('b ü 2', { org: 'b.example', services: [1] }));
  const withBenefits = {
    ...plan('has-benefits', { services: [] }),
    benefits: [{ ...benefit, custom: { needsReferral: true } }],
    custom: everyKind,
    premiums,
    planYear: 2026,
    validFrom: '2026-01-01',
    state: 'TX',
  };
  await create(withBenefits);
  await writeSharedIds(write);
  await writeChangeSets(send, settled);
  await writeFacts(send, await withWriterName(dev('token'), folder));
  const sendAsCompany: Send = (method, path, body, headers) => send(method, path, body, headers, companyOrg);
  const keySecrets = await writeCompany(sendAsCompany, dev, settled);

  // Only the API receives an import's market declarations, so `import --out` cannot record them.
  for (const { files } of listImports(commit)) dev('import', ...files, '--org', importOrg);
  dev('import', ...drugFiles, '--org', importOrg);
  await settled();
  const changes = await readChanges(redis);
  const functions = (await redis.call('FUNCTION', 'LIST', 'LIBRARYNAME', 'planbase_*')) as string[][];
  const library = functions[0]?.[1] ?? '';
  // Announced changes leave the stream as soon as the history has them.
  await until('the stream is trimmed', 30_000, async () => {
    await redis.fcall(`${library}_trim`, 1, key('state'), 'relay', 0, Number.MAX_SAFE_INTEGER);
    return (await redis.xlen(key('changes'))) <= 1;
  });

  // A dead letter of each projection.
  const live = (await redis.hget(key('state'), 'live')) ?? '';
  await reject(live, 'missing');
  await create(plan('rejected-by-search'));
  await until(
    'the plan is a dead letter',
    60_000,
    async () => (await redis.zcard(key('dead-letters'))) === 1,
  );
  await reject(live, null);
  // The history gathers revisions for some seconds, and must not reject that one, too.
  await settled();
  await reject('planbase-history', 'missing');
  await create(plan('rejected-by-history'));
  await until('both are dead letters', 60_000, async () => (await redis.zcard(key('dead-letters'))) === 2);
  await reject('planbase-history', null);
  await settled();

  dev('backup', backup);

  // Pending changes, and one that was not announced.
  for (const name of consumers) dev('stop', name);
  tag = await write('PATCH', 'created-twice', { planType: 'pending' }, { ...merge, 'if-match': '*' });
  await write('PUT', 'large', plan('large', { services: many.slice(0, 20).filter((n) => n !== 3) }), {
    'if-match': '*',
  });
  await create(plan('deleted', { services: [5] }));
  await write('DELETE', 'has-moved-object', undefined, { 'if-match': '*' });
  await create(plan('b:3', { org: 'b.example' }), 'third key');
  await write('PATCH', 'shared', { planType: 'pending' }, { ...merge, 'if-match': '*' }, 'b.example');
  await send('POST', '/v1/transactions', pendingTransaction.body, pendingTransaction.headers);
  dev('stop', 'relay');
  await create(plan('not-announced', { services: many.slice(0, 12) }));
  dev('stop', 'api');

  const known = new Set(changes.map(({ revision }) => revision));
  changes.push(...(await readChanges(redis)).filter(({ revision }) => !known.has(revision)));
  const issuer = addresses.get('AUTH_ISSUER') ?? '';
  const lines: Line[] = [{ commit, library, issuer, keySecrets }, ...changes.map((change) => ({ change }))];
  for (const name of (await redis.keys(key('*'))).sort()) {
    if (/:(lease|commit):/.test(name)) continue;
    const [dump, ttlMs] = await Promise.all([redis.dumpBuffer(name), redis.pttl(name)]);
    lines.push({ key: name, ttlMs: Math.max(ttlMs, 0), dump: dump?.toString('base64') ?? '' });
  }
  redis.disconnect();
  const indices = (await search('GET', `/${live},planbase-history`)) as Record<string, Index>;
  for (const [index, { aliases, mappings, settings }] of Object.entries(indices)) {
    const { uuid, creation_date, provided_name, version, ...own } = settings.index;
    lines.push({ index, aliases, mappings, settings: own });
    await search('POST', `/${index}/_refresh`);
    const found = (await search('POST', `/${index}/_search`, { size: 10_000, version: true })) as Found;
    for (const { _id: id, _routing: routing, _version: version, _source: source } of found.hits.hits)
      lines.push({ document: { index, id, routing, version, source } });
  }
  return lines;
}

interface Index {
  readonly aliases: object;
  readonly mappings: object;
  readonly settings: { readonly index: Readonly<Record<string, unknown>> };
}

interface Found {
  readonly hits: {
    readonly hits: readonly {
      readonly _id: string;
      readonly _routing: string;
      readonly _version: number;
      readonly _source: object;
    }[];
  };
}

/** Reads all changes in the stream, with their bodies. */
async function readChanges(redis: Redis): Promise<Change[]> {
  const changes: Change[] = [];
  for (const [id, fields] of await redis.xrange('{planbase}:changes', '-', '+')) {
    const revision = id.slice(0, id.indexOf('-'));
    const values = new Map(
      fields.flatMap((name, at) => (at % 2 ? [] : [[name, fields[at + 1] ?? '']])) as never,
    );
    const { plan, operation, org, actor, statedByClient, at } = JSON.parse(String(values.get('change')));
    // Longer bodies have keys of their own, except that format 3 keeps the newest one only in the plan.
    const stored =
      values.get('body') ??
      (await redis.get(`{planbase}:body:${revision}`)) ??
      (await redis.hget(`{planbase}:plan:${plan}`, 'body'));
    const body = operation === 'delete' ? '' : String(stored ?? '');
    if (operation !== 'delete' && body === '') throw new Error(`revision ${revision} has no body`);
    changes.push({ revision, plan, operation, org, actor, statedByClient, at, body });
  }
  return changes;
}
