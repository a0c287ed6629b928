import { afterAll, expect, test } from 'bun:test';
import { TcpProxy } from '../../workshop/chaos/tcp-proxy.ts';
import { newPlan, startPlanbase, waitMs } from '../support/own-planbase.ts';
import { authorize, call, elasticsearch, until } from '../support/planbase.ts';

/**
 * Starts a Planbase with one plan, whose engines can be cut off.
 *
 * @param more further properties of the plan
 * @param usual further requests that succeed before each outage
 */
export async function prepareOutages(more = {}, usual = []) {
  const planbase = await startPlanbase();
  const urls = {
    REDIS_URL: planbase.redis.url,
    RABBITMQ_URL: planbase.rabbitmqUrl,
    ELASTICSEARCH_URLS: elasticsearch,
  };
  const proxies = {};
  const env = {};
  for (const [name, text] of Object.entries(urls)) {
    const url = new URL(text);
    proxies[name] = await TcpProxy.to(Number(url.port));
    url.port = proxies[name].port;
    env[name] = url.href;
  }
  afterAll(() => Object.values(proxies).forEach((proxy) => void proxy.close()));
  for (const role of ['relay', 'search-consumer']) {
    await planbase.roles[role].stop();
    await planbase.replace(role, { RABBITMQ_URL: env.RABBITMQ_URL });
  }
  const api = await planbase.start('api', {
    ...env,
    COMMIT_DEADLINE_MS: '2000',
    BUN_OPTIONS: '--preload=./test/support/skipping-clock.ts',
  });

  const authorization = await authorize();
  const send = (method, path, body, headers) =>
    call(method, path, { base: api.url, body, headers: { ...authorization, ...headers } });
  const status = async (...request) => (await send(...request)).status;
  const read = async (...request) => (await send(...request)).json();

  const plan = { ...newPlan(), ...more };
  const path = `/v1/plans/${plan.objectId}`;
  const token = { 'change-token': (await planbase.create(plan)).headers.get('change-token') };
  await planbase.request('PATCH', path, { planName: 'Renamed' }, { 'if-match': '*' });
  await planbase.untilAtRest();

  const search = ['POST', '/v1/search', { query: { match_all: {} } }];
  const pastRevision = ['GET', `${path}/revisions/${token['change-token']}`];

  /** Loads the plan and sends the `usual` requests, lets an hour pass, and runs `check` during an outage. */
  function during(name, variable, disturbance, check) {
    test(name, async () => {
      await until('all engines answer', waitMs, async () => {
        const statuses = await Promise.all([['GET', path], search, ...usual].map((each) => status(...each)));
        return statuses.every((each) => each === 200);
      });
      const hours = () => api.log().filter(({ msg }) => msg === 'an hour has passed').length;
      const before = hours();
      api.signal('SIGUSR2');
      await until('an hour has passed', waitMs, async () => hours() > before);
      await until('the plan is cached again', waitMs, async () => (await status('GET', path)) === 200);
      const end = proxies[variable].disturb(disturbance);
      try {
        await check();
        expect(await status('GET', '/readyz')).toBe(200);
      } finally {
        end();
      }
    });
  }

  return { during, send, status, read, path, token, search, pastRevision };
}
