/** Runs compose.yaml in the root of a clone, and looks at it from its published ports. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import sample from '../../examples/plan.json' with { type: 'json' };
import { until } from '../support/until.ts';
import type { Engine } from './engine.ts';
import { variables } from './stack.ts';

/** None of these has its default port. */
export const rootUrls = {
  api: 'http://127.0.0.1:7001',
  kibana: 'http://127.0.0.1:7002',
  elasticsearch: 'http://127.0.0.1:7003',
  rabbitmq: 'http://127.0.0.1:7004',
};

const rootVariables = {
  COMPOSE_FILE: 'compose.yaml:test/containers/development.yml',
  ELASTIC_VERSION: variables['ELASTIC_VERSION'],
  PLANBASE_API_PORT: '7001',
  PLANBASE_KIBANA_PORT: '7002',
  PLANBASE_ELASTICSEARCH_PORT: '7003',
  PLANBASE_RABBITMQ_PORT: '7004',
  PLANBASE_ISSUER_PORT: '7005',
};

export function composeRoot(
  engine: Engine,
  clone: string,
  args: readonly string[],
  env = {},
): Promise<string> {
  return engine.run(['env', '--chdir', clone, 'docker', 'compose', ...args], {
    env: { ...rootVariables, ...env },
  });
}

/** Runs a plain `docker compose up`, calls `work` with its output once that has the addresses, and presses Ctrl-C. */
export async function whileAttached(
  engine: Engine,
  clone: string,
  work: (output: string) => Promise<void>,
): Promise<void> {
  const read = (name: string) => readFileSync(join(engine.root, 'tmp', name), 'utf8');
  writeFileSync(join(engine.root, 'tmp/attached'), '');
  const script = `cd ${clone}; echo $$ > /tmp/pid; exec docker compose up > /tmp/attached 2>&1`;
  let hasEnded = false;
  // After Ctrl-C, the exit code depends on the version of Compose.
  const up = Promise.allSettled([engine.run(['sh', '-c', script], { env: rootVariables })]).then(() => {
    hasEnded = true;
  });
  await until(
    'up prints the addresses',
    480_000,
    async () => hasEnded || read('attached').includes('docker compose run --rm cli token'),
  );
  if (hasEnded) throw new Error(`docker compose up has ended: ${read('attached')}`);
  try {
    await work(read('attached'));
  } finally {
    await engine.run(['kill', '-INT', read('pid').trim()]);
    await up;
  }
}

/** Returns the JSON that curl gets with these options. Throws unless the request succeeds. */
export async function request(engine: Engine, url: string, ...options: readonly string[]) {
  return JSON.parse(
    await engine.run(['curl', '--silent', '--show-error', '--fail-with-body', ...options, url]),
  );
}

/** Sends each query to Elasticsearch without naming an index, and counts the hits that belong to the sample plan. */
export function countSampleHits(engine: Engine, queries: readonly { body: unknown }[]): Promise<number[]> {
  const url = `${rootUrls.elasticsearch}/_search?size=1000`;
  return Promise.all(
    queries.map(async ({ body }) => {
      const { hits } = await request(engine, url, '--json', JSON.stringify(body));
      return hits.hits.filter(({ _routing }) => _routing === sample.objectId).length;
    }),
  );
}

/** Describes the containers, the volumes' files, and the images of the installation in compose/. */
export function describeInstallation(engine: Engine): Promise<string> {
  const script = `
    containers=$(docker ps --all --quiet --filter label=com.docker.compose.project=planbase)
    docker inspect --format '{{.Name}} {{.Id}} {{json .State}}' $containers | sort
    find /var/lib/docker/volumes/planbase_* -printf '%p %s %T@\\n' | sort
    docker image inspect --format '{{.RepoTags}} {{.Id}}' planbase planbase-issuer`;
  return engine.run(['sh', '-ec', script]);
}
