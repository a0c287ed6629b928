import { Names } from '../../src/names.ts';
import { deleteIndices } from './indices.ts';
import { elasticsearch, readDocuments } from './planbase.ts';
import { freePort, type OwnRedis, runRedis } from './redis.ts';
import { launchRole, type OwnRole, type Role, startRole } from './role.ts';
import { makeVhost } from './vhost.ts';

/**
 * Separate processes for a test, on the engines of the instance but with separate data: they have their own Redis and a
 * virtual host in RabbitMQ, whose name is also the prefix of all their names.
 */
export interface Stack {
  readonly names: Names;
  readonly redis: OwnRedis;
  readonly rabbitmqUrl: string;
  /** Name of the virtual host. */
  readonly vhost: string;
  /** The settings of its processes. */
  readonly settings: Readonly<Record<string, string>>;
  /** Starts a process with the settings of the stack and `env`, and waits until it is ready or has ended. */
  start(role: Role, env?: Readonly<Record<string, string>>): Promise<OwnRole>;
  /** Starts a process without waiting until it is ready. */
  launch(role: Role, env?: Readonly<Record<string, string>>): OwnRole;
  /** Returns the live index; empty before the consumer has created it. */
  index(): Promise<string>;
  /** Returns the ids of all documents of a plan. */
  readDocuments(plan: string): Promise<readonly string[]>;
  /** Stops the processes and deletes their data. */
  stop(): Promise<void>;
}

/** @param folder folder of the project, or of a copy */
export async function openStack(env: Readonly<Record<string, string>> = {}, folder = '.'): Promise<Stack> {
  const names = new Names(`test-${crypto.randomUUID().slice(0, 8)}`);
  const redis = await runRedis(freePort(), names);
  const vhost = await makeVhost(names.scope);
  const settings = { REDIS_URL: redis.url, RABBITMQ_URL: vhost.url, NAME_PREFIX: names.scope, ...env };
  const started: OwnRole[] = [];
  const index = async () => (await redis.store.redis.hget(names.state, 'live')) ?? '';
  return {
    names,
    redis,
    rabbitmqUrl: vhost.url,
    vhost: vhost.name,
    settings,
    index,
    readDocuments: (plan) => readDocuments(plan, names.plans),
    async start(role, more = {}) {
      const own = await startRole(role, { ...settings, ...more }, folder);
      started.push(own);
      return own;
    },
    launch(role, more = {}) {
      const own = launchRole(role, { ...settings, ...more }, folder);
      started.push(own);
      return own;
    },
    async stop() {
      for (const own of started) own.signal('SIGCONT');
      await Promise.all(started.map((own) => own.stop()));
      await deleteIndices(`${names.plans}-*`, `${names.history}*`);
      await fetch(`${elasticsearch}/_index_template/${names.scope}`, { method: 'DELETE' });
      await vhost.remove();
      await redis.stop();
    },
  };
}
