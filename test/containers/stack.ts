import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { elasticsearchHome } from '../../local/engines/elasticsearch-home.ts';
import { openInstance } from '../../local/instance.ts';
import { runCommand } from '../../local/run-command.ts';
import { copyCheckout } from '../support/checkout.ts';
import { unpack } from '../upgrade/unpack-service.ts';
import type { Engine } from './engine.ts';

const projectRoot = join(import.meta.dir, '..', '..');
const images = join(import.meta.dir, 'images');

/** Variables of compose/.env, with changes for the replacement images and the development provider. */
export const variables: Readonly<Record<string, string>> = {
  ...(parseEnv(readFileSync(join(projectRoot, 'compose', '.env'), 'utf8')) as Record<string, string>),
  ELASTIC_VERSION: '7.17.29',
  ES_MEMORY: '900m',
  ES_HEAP: '384m',
  COMPOSE_PROFILES: 'observability',
  AUTH_ISSUER: 'http://issuer:9000',
};

/** The images of the compose files, by their target in images/Dockerfile. */
const replacementImages: Readonly<Record<string, string>> = {
  bun: `oven/bun:${variables['BUN_VERSION']}-slim`,
  // These two build on the first. After any other build, Docker would read all of its packages again.
  jaeger: `jaegertracing/jaeger:${variables['JAEGER_VERSION']}`,
  kibana: `docker.elastic.co/kibana/kibana:${variables['ELASTIC_VERSION']}`,
  redis: `redis:${variables['REDIS_VERSION']}`,
  rabbitmq: `rabbitmq:${variables['RABBITMQ_VERSION']}-management`,
  nginx: `nginx:${variables['NGINX_VERSION']}`,
  prometheus: `prom/prometheus:${variables['PROMETHEUS_VERSION']}`,
  elasticsearch: `docker.elastic.co/elasticsearch/elasticsearch:${variables['ELASTIC_VERSION']}`,
};

/** Copies the project without ignored files into the engine's root, as if a user with umask 027 had cloned it. */
export async function placeClone(engine: Engine, path: string): Promise<void> {
  copyCheckout(join(engine.root, path));
  await engine.run(['chown', '--recursive', '4321:4321', path]);
  await engine.run(['chmod', '--recursive', 'g-w,o=', path]);
}

/** Places a clone at /planbase, and creates the secrets there. */
export async function placeProject(engine: Engine): Promise<void> {
  const target = join(engine.root, 'planbase');
  await placeClone(engine, '/planbase');
  cpSync(join(import.meta.dir, 'override.yml'), join(target, 'compose', 'dev.override.yml'));
  await engine.run(['/planbase/compose/secrets.sh']);
  // Without authentication, and in one network namespace: see override.yml.
  const urls = [9200, 9201, 9202].map((port) => `http://es01:${port}`).join(',');
  writeFileSync(join(target, 'compose', 'secrets', 'elasticsearch_urls'), urls);
}

/**
 * Builds the replacement images from the engine's own root file system, and the images of the project.
 *
 * @param earlier a commit whose images will be built later, and need the packages of its own lock file
 */
export async function buildImages(engine: Engine, tar: string, earlier?: string): Promise<void> {
  const context = join(engine.root, 'images');
  cpSync(images, context, { recursive: true });
  cpSync(process.execPath, join(context, 'bun'));
  cpSync(elasticsearchHome(openInstance('test', process.env)), join(context, 'elasticsearch'), {
    recursive: true,
  });
  await fetchPackages(context, earlier);
  await engine.run(['ln', '--symbolic', '/images/fetched/node_modules', '/planbase/node_modules']);
  await engine.run(['docker', 'import', '-', 'planbase-test/base'], { input: tar });
  for (const [target, tag] of Object.entries(replacementImages)) {
    await engine.run([
      'docker',
      'build',
      '--quiet',
      '--network',
      'none',
      '--target',
      target,
      '--tag',
      tag,
      '/images',
    ]);
  }
  await compose(engine, 'build');
}

/** Downloads the packages of package-lock.json for an installation without a network. */
async function fetchPackages(context: string, earlier?: string): Promise<void> {
  const files = ['package.json', 'package-lock.json'];
  const install = (cwd: string, ...options: string[]) =>
    runCommand([process.execPath, 'install', '--frozen-lockfile', '--ignore-scripts', ...options], {
      cwd,
      env: { BUN_INSTALL_CACHE_DIR: join(context, 'packages') },
    });
  const folder = join(context, 'fetched');
  mkdirSync(folder);
  for (const file of files) cpSync(join(projectRoot, file), join(folder, file));
  await install(folder);
  if (earlier === undefined) return;
  const earlierFolder = join(context, 'fetched-earlier');
  mkdirSync(earlierFolder);
  await unpack(earlier, earlierFolder, files);
  await install(earlierFolder, '--production');
}

/** Runs `docker compose` with the development provider and the override. */
export function compose(engine: Engine, ...args: readonly string[]): Promise<string> {
  const files = ['es-cluster.yml', 'compose.yml', 'dev-issuer.yml', '../test/containers/override.yml'];
  return composeFiles(engine, files, args);
}

/** Runs `docker compose` with these files, relative to compose/. */
export function composeFiles(
  engine: Engine,
  files: readonly string[],
  args: readonly string[],
  env: Readonly<Record<string, string>> = variables,
): Promise<string> {
  const named = files.flatMap((file) => ['--file', join('/planbase/compose', file)]);
  return engine.run(['docker', 'compose', ...named, ...args], { env });
}
