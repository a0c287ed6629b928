import { generateKeyPairSync } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { freePort } from '../support/redis.ts';
import { until } from '../support/until.ts';
import { runHelm, tool } from './tools.ts';

export type ControlPlane = Awaited<ReturnType<typeof startControlPlane>>;

/** Starts etcd, the API server, and the controllers that create pods, on loopback. They are stopped `atEnd`. */
export async function startControlPlane() {
  const folder = makeFolder();
  const path = (name: string) => join(folder, name);
  const write = (name: string, text: string) => {
    writeFileSync(path(name), text, { mode: 0o600 });
    return path(name);
  };
  const start = (program: string, options: Record<string, string | number>) => {
    const flags = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
    const stderr = Bun.file(path(`${program}.log`));
    const child = Bun.spawn([tool(program), ...flags], { env: {}, stdout: 'ignore', stderr });
    atEnd(() => {
      child.kill('SIGKILL');
      return child.exited;
    });
  };

  const [etcd, peer] = [`http://127.0.0.1:${freePort()}`, `http://127.0.0.1:${freePort()}`];
  start('etcd', {
    'data-dir': path('etcd'),
    'listen-client-urls': etcd,
    'advertise-client-urls': etcd,
    'listen-peer-urls': peer,
    'initial-advertise-peer-urls': peer,
    'initial-cluster': `default=${peer}`,
  });

  const [port, token] = [freePort(), crypto.randomUUID()];
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const key = write('accounts.key', String(privateKey.export({ type: 'pkcs1', format: 'pem' })));
  const [server, certificate] = [`https://127.0.0.1:${port}`, path('apiserver.crt')];
  start('kube-apiserver', {
    'etcd-servers': etcd,
    'bind-address': '127.0.0.1',
    'advertise-address': '127.0.0.1',
    // The other types of reconciler refuse a loopback address.
    'endpoint-reconciler-type': 'none',
    'secure-port': port,
    'cert-dir': folder,
    'token-auth-file': write('tokens.csv', `${token},admin,admin,system:masters\n`),
    'authorization-mode': 'RBAC',
    'service-cluster-ip-range': '10.96.0.0/24',
    'service-account-issuer': server,
    'service-account-key-file': key,
    'service-account-signing-key-file': key,
  });

  function send(method: string, address: string, body?: object) {
    const type = method === 'PATCH' ? 'application/merge-patch+json' : 'application/json';
    return fetch(server + address, {
      method,
      headers: { authorization: `Bearer ${token}`, 'content-type': type },
      body: body && JSON.stringify(body),
      tls: { ca: readFileSync(certificate, 'utf8') },
    });
  }

  /** Calls the API server. Throws unless it accepts the request. */
  async function call(method: string, address: string, body?: object) {
    const response = await send(method, address, body);
    if (!response.ok) throw new Error(`${method} ${address}: ${response.status} ${await response.text()}`);
    return response.json();
  }
  // It answers other requests earlier, but the controllers exit unless it is healthy within ten seconds of their start.
  await until('the API server is healthy', 120_000, async () => {
    return existsSync(certificate) && (await send('GET', '/healthz')).ok;
  }).catch((cause) => {
    throw new Error(readFileSync(path('kube-apiserver.log'), 'utf8').slice(-2000), { cause });
  });

  const kubeconfig = {
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name: 'test', cluster: { server, 'certificate-authority': certificate } }],
    users: [{ name: 'test', user: { token } }],
    contexts: [{ name: 'test', context: { cluster: 'test', user: 'test' } }],
    'current-context': 'test',
  };
  start('kube-controller-manager', {
    kubeconfig: write('kubeconfig', JSON.stringify(kubeconfig)),
    controllers: 'deployment,replicaset,job,serviceaccount,garbagecollector,disruption',
    'leader-elect': 'false',
    'secure-port': 0,
    'flex-volume-plugin-dir': path('plugins'),
  });

  return {
    call,
    helm: (args: readonly string[], values?: object) => runHelm(folder, args, values),

    /** Creates a namespace that admits only pods of the `restricted` level, and warns of other templates. */
    async addNamespace(name: string) {
      const labels = {
        'pod-security.kubernetes.io/enforce': 'restricted',
        'pod-security.kubernetes.io/warn': 'restricted',
      };
      await call('POST', '/api/v1/namespaces', { metadata: { name, labels } });
      const account = `/api/v1/namespaces/${name}/serviceaccounts/default`;
      await until('the controllers run', 120_000, async () => Boolean(await call('GET', account)));
    },

    /** Defines a kind of the Prometheus Operator, without its schema. */
    addMonitoringKind(kind: string) {
      const [group, plural] = ['monitoring.coreos.com', `${kind.toLowerCase()}s`];
      const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
      const versions = [{ name: 'v1', served: true, storage: true, schema }];
      return call('POST', '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
        metadata: { name: `${plural}.${group}` },
        spec: { group, scope: 'Namespaced', names: { kind, plural }, versions },
      });
    },
  };
}
