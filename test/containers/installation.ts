import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { planNumber } from '../support/plans.ts';
import { until } from '../support/until.ts';
import type { Engine } from './engine.ts';
import { buildImages, placeProject, variables } from './stack.ts';

export const servers = ['redis', 'redis2', 'redis3'];
export const sentinels = ['sentinel1', 'sentinel2', 'sentinel3'];
export const standIns = '../test/containers/override.yml:../test/containers/one-node.yml';
export const tar = process.env['CONTAINERS_ROOT'] ?? '';
export const api = 'http://127.0.0.1:8080';

export type Installation = ReturnType<typeof openInstallation>;

/**
 * Builds the images, and sets up an installation with one Elasticsearch node and these settings. It starts nothing.
 *
 * @param earlier a commit whose images the test will build, too
 */
export async function prepareInstallation(
  engine: Engine,
  settings: Readonly<Record<string, string>>,
  earlier?: string,
) {
  await placeProject(engine);
  await buildImages(engine, tar, earlier);
  const site = openInstallation(engine);
  site.save('secrets/elasticsearch_urls', 'http://es01:9200');
  site.set({ ...variables, COMPOSE_PROFILES: '', ...settings });
  return site;
}

/** The installation in /planbase/compose as its operator and its clients use it. Compose reads its `.env`. */
function openInstallation(engine: Engine) {
  const toPath = (name: string) => join(engine.root, 'planbase/compose', name);
  const read = (name: string) => readFileSync(toPath(name), 'utf8').trim();
  /** Runs commands in its folder, up to the first that fails. */
  const shell = (commands: string) =>
    engine.run(['bash', '-euo', 'pipefail', '-c', `cd /planbase/compose\n${commands}`]);

  async function ask(service: string, command: string): Promise<string> {
    const port = sentinels.includes(service) ? 26379 : 6379;
    const cli = `REDISCLI_AUTH=$(cat /run/secrets/redis_password) redis-cli -p ${port} ${command}`;
    return (await shell(`docker compose exec -T ${service} sh -c '${cli}'`)).trim();
  }

  /** Sends a request to a published port. Throws if nothing answers. */
  async function send(url: string, ...options: string[]) {
    const curl = ['curl', '--silent', '--show-error', '--max-time', '60', '--write-out', '%{http_code}'];
    const output = await engine.runOutside([...curl, ...options, url]);
    return { status: Number(output.slice(-3)), body: output.slice(0, -3) };
  }

  /** Each request needs a new token, because a new container of the identity provider has a new key. */
  async function findToken(org: string): Promise<string> {
    const form = `grant_type=client_credentials&scope=plans:read+plans:write&org=${org}&subject=developer`;
    const client = `planbase-dev:${read('secrets/issuer_client_secret')}`;
    const request = ['--header', 'host: issuer:9000', '--user', client, '--data', form];
    const { body } = await send('http://127.0.0.1:9000/token', ...request);
    return JSON.parse(body).access_token;
  }
  const call = async (path: string, ...options: string[]) =>
    send(api + path, '--oauth2-bearer', await findToken('example.com'), ...options);

  const confirmed: string[] = [];
  let attempts = 0;
  /** Creates a new plan, and remembers it if that is confirmed. */
  async function write(more: object = {}) {
    const plan = { ...planNumber(`${++attempts}`), ...more };
    const answer = await call('/v1/plans', '--json', JSON.stringify(plan));
    if (answer.status === 201) confirmed.push(plan.objectId);
    return answer;
  }
  const untilWritable = () =>
    until('a write is confirmed', 120_000, async () => (await write()).status === 201);

  const findPrimary = async () =>
    (await ask('sentinel1', 'sentinel get-master-addr-by-name planbase')).split('\n')[0] ?? '';
  const untilReplicated = () =>
    until('the primary has two replicas that can be promoted', 120_000, async () => {
      const info = await ask(await findPrimary(), 'info replication');
      const priorities = await Promise.all(servers.map((name) => ask(name, 'config get replica-priority')));
      return info.match(/state=online/g)?.length === 2 && priorities.every((each) => each.endsWith('\n100'));
    });

  return {
    read,
    shell,
    ask,
    send,
    findToken,
    call,
    write,
    findPrimary,
    untilReplicated,
    save: (name: string, text: string) => writeFileSync(toPath(name), text),
    visit: (path: string, address: string) => send(api + path, '--header', `x-forwarded-for: ${address}`),

    /** Edits `.env`. A setting that it already has keeps its place. */
    set(values: Readonly<Record<string, string>>): void {
      const lines = read('.env').split('\n');
      for (const [name, value] of Object.entries(values)) {
        const at = lines.findIndex((line) => line.startsWith(`${name}=`));
        lines[at < 0 ? lines.length : at] = `${name}=${value}`;
      }
      writeFileSync(toPath('.env'), `${lines.join('\n')}\n`);
    },

    /** Returns the limit of each server, in bytes. */
    readLimits: () =>
      Promise.all(
        servers.map(async (name) => Number((await ask(name, 'config get maxmemory')).split('\n')[1])),
      ),

    /** Keeps a client writing until the work has ended, and a write has been confirmed after it. */
    async whileWriting(work: () => Promise<unknown>): Promise<void> {
      let isWorking = true;
      const writing = (async () => {
        while (isWorking) {
          // While containers are replaced, nothing answers.
          await write().catch(() => undefined);
          await Bun.sleep(200);
        }
      })();
      try {
        await work();
      } finally {
        isWorking = false;
        await writing;
      }
      await untilWritable();
    },

    /** Kills the primary, and starts it again once another server takes writes. */
    async failOver(): Promise<void> {
      await untilReplicated();
      for (const sentinel of sentinels)
        await until(`${sentinel} knows the others`, 120_000, async () =>
          (await ask(sentinel, 'sentinel ckquorum planbase')).startsWith('OK 3'),
        );
      const former = await findPrimary();
      await shell(`docker compose kill ${former}`);
      await until('a replica is the primary', 120_000, async () => (await findPrimary()) !== former);
      await untilWritable();
      await shell(`docker compose start ${former}`);
      await untilReplicated();
    },

    /** Returns the confirmed plans that the store lacks. */
    async listLost(): Promise<string[]> {
      await untilWritable();
      const { body } = await call('/v1/exports', '--fail');
      const lines = body.trim().split('\n');
      const stored = new Set(lines.map((line) => JSON.parse(line).objectId));
      return confirmed.filter((id) => !stored.has(id));
    },
  };
}
