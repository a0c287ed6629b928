import { expect } from 'bun:test';
import { readFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { createServer } from 'node:tls';
import { developmentClient } from '../../local/issuer/account.ts';
import { clientSecret } from '../../local/secrets.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { patience } from '../support/patience.ts';
import { elasticsearch, instance, until } from '../support/planbase.ts';
import { freePort } from '../support/redis.ts';
import { openStack } from '../support/stack.ts';
import { startControlPlane } from './control-plane.ts';
import { startNode } from './node.ts';
import { chart, example, root } from './tools.ts';

/** Puts TLS with a private certificate in front of Elasticsearch, as its operator does. */
function startTls() {
  const [key, cert] = ['key', 'cert'].map((name) => join(makeFolder(), name));
  const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=search -addext subjectAltName=IP:127.0.0.1';
  Bun.spawnSync(['openssl', ...request.split(' '), '-keyout', key, '-out', cert]);
  const [{ hostname, port }, own] = [new URL(elasticsearch), freePort()];
  const server = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (socket) =>
    pipeline(socket, connect(Number(port), hostname), socket, () => {}),
  ).listen(own, '127.0.0.1');
  atEnd(() => void server.close());
  return { url: `https://127.0.0.1:${own}`, certificate: readFileSync(cert, 'utf8') };
}

/**
 * Starts a cluster and the engines for a release of the chart. The image `planbase:first` is this checkout.
 *
 * @param images the folders of further images, by their names
 */
export async function prepareRelease(images: Readonly<Record<string, string>> = {}) {
  const stack = await openStack();
  atEnd(stack.stop);
  const password = crypto.randomUUID();
  await stack.redis.store.redis.config('SET', 'requirepass', password);
  const tls = startTls();

  const cluster = await startControlPlane();
  await cluster.addNamespace('plans');
  const secrets = {
    'store-password': { password },
    'broker-default-user': { connection_string: stack.rabbitmqUrl },
    'search-api-key': { encoded: btoa('id:key') },
    'search-es-http-certs-public': { 'ca.crt': tls.certificate },
    'planbase-client': { AUTH_CLIENT_ID: developmentClient, AUTH_CLIENT_SECRET: clientSecret(instance) },
  };
  for (const [name, stringData] of Object.entries(secrets))
    await cluster.call('POST', '/api/v1/namespaces/plans/secrets', { metadata: { name }, stringData });
  const node = startNode(cluster, 'plans', { 'planbase:first': root, ...images });

  const values = {
    image: { repository: 'planbase', tag: 'first' },
    settings: {
      ...patience,
      REDIS_URL: `redis://:$(STORE_PASSWORD)@${new URL(stack.redis.url).host}`,
      ELASTICSEARCH_URLS: tls.url,
      AUTH_ISSUER: process.env['AUTH_ISSUER'],
      NAME_PREFIX: stack.names.scope,
    },
    api: { replicas: 1, drainSeconds: 1 },
    ...Object.fromEntries(
      ['relay', 'searchConsumer', 'historyConsumer'].map((role) => [role, { replicas: 1 }]),
    ),
    backup: { enabled: true, claimName: 'backups' },
  };
  const release = ['planbase', chart, '--values', example('operators'), '--wait'];

  async function helm(args: readonly string[], given?: object) {
    const ran = await cluster.helm([...args, '--namespace', 'plans', '--timeout', '5m'], given);
    expect(ran).toMatchObject({ code: 0 });
    return ran;
  }

  /**
   * As `kubectl create job --from=cronjob/…`, with other arguments and another image if they are given. Returns the
   * output, and throws with it if the job fails.
   */
  async function runCronJob(component: string, args?: readonly string[], image?: string): Promise<string> {
    const base = '/apis/batch/v1/namespaces/plans';
    const { spec } = await cluster.call('GET', `${base}/cronjobs/planbase-${component}`);
    const [container] = spec.jobTemplate.spec.template.spec.containers;
    Object.assign(container, { args: args ?? container.args, image: image ?? container.image });
    // Another attempt would be mistaken for the next job.
    spec.jobTemplate.spec.backoffLimit = 0;
    const before = node.list(component).length;
    await cluster.call('POST', `${base}/jobs`, {
      ...spec.jobTemplate,
      metadata: { generateName: component },
    });
    await until(`${component} starts`, 60_000, async () => node.list(component).length > before);
    const { child, output } = node.list(component)[before];
    if ((await child.exited) !== 0) throw new Error(`${component} failed: ${await output}`);
    return output;
  }

  return { stack, password, cluster, node, values, release, helm, runCronJob };
}
