import querystring from 'node:querystring';
import type { Config } from '../../config.ts';
import { AdminChannel } from '../../consumers/queues/admin-channel.ts';
import { declarations, workQueues } from '../../consumers/queues/topology.ts';
import { Names } from '../../names.ts';
import { type Finding, isAtLeast, type Note } from './finding.ts';

const part = 'rabbitmq';
/** The first RabbitMQ version whose quorum queues support at-least-once dead-lettering. */
const minVersion = [3, 10] as const;
const maxCopies = 3;
const answerMs = 5_000;
/**
 * The time between two readings of the queues. By default, a quorum queue updates its statistics at this interval, so
 * reading sooner would return the same values.
 */
const statisticsEveryMs = 5_000;
/** How many further readings must show a queue's symptom before it is reported. */
const confirmations = 6;

/** Checks the version of the broker. */
export async function checkRabbitmq(url: string): Promise<Finding[]> {
  const channel = new AdminChannel(url);
  try {
    const version = await channel.run(async ({ connection }) => connection.serverProperties.version);
    if (version === undefined || isAtLeast(version, minVersion)) return [];
    const problem = `RabbitMQ is ${version}, which may lose dead letters.`;
    return [{ part, problem, fix: 'Install RabbitMQ 3.10 or newer.' }];
  } finally {
    await channel.close();
  }
}

interface Node {
  readonly name: string;
  readonly mem_alarm?: boolean;
  readonly disk_free_alarm?: boolean;
}

interface Queue {
  readonly name: string;
  readonly vhost?: string;
  readonly type?: string;
  readonly members?: readonly string[];
  /** The members that are running. */
  readonly online?: readonly string[];
  readonly consumers?: number;
  /** All messages, including those of `messages_dlx`. */
  readonly messages?: number;
  /** Messages that wait to be moved to another queue, as a retry does when its delay has ended. */
  readonly messages_dlx?: number;
}

type QueueSettings = Pick<Config, 'namePrefix' | 'retryDelaysMs'> & Partial<Pick<Config, 'rabbitmqUrl'>>;

/**
 * Checks nodes and queues, which AMQP does not show, with the management API. Takes 30 seconds if a queue has stalled.
 * Without `rabbitmqUrl`, it checks the queues of all virtual hosts.
 */
export async function checkQueues(
  managementUrl: string,
  config: QueueSettings,
  sleep: (ms: number) => Promise<void> = Bun.sleep,
): Promise<Finding[]> {
  const names = new Names(config.namePrefix);
  // The cast follows the management API's documentation.
  const nodes = (await get(managementUrl, 'nodes')) as readonly Node[];
  const queues = await readQueues(managementUrl, config);
  // A healthy queue looks stalled for a moment, while it starts or a retry passes through it.
  let stalled = listSuspects(queues, names);
  for (let reading = 0; reading < confirmations && stalled.length > 0; reading++) {
    await sleep(statisticsEveryMs);
    const suspects = listSuspects(await readQueues(managementUrl, config), names);
    stalled = suspects.filter((now) => stalled.some((before) => isStillStalled(before, now)));
  }
  return [...stalled.map(describeStall), ...checkAlarmsAndCopies(nodes, queues)];
}

/**
 * Notes if `checkQueues` has nothing to look at. RabbitMQ does not refuse a user who lacks permissions on the virtual
 * host, but leaves its queues out of the list.
 */
export async function checkQueuesAreListed(managementUrl: string, config: QueueSettings): Promise<Note[]> {
  if ((await readQueues(managementUrl, config)).length > 0) return [];
  const note =
    "Its queues were not checked, because the management API lists none of Planbase's. If Planbase has been started, " +
    'check that this is the RabbitMQ in RABBITMQ_URL, and that the user has permissions on its virtual host.';
  return [{ part, note }];
}

/** Returns the queues of this installation that the user may see. */
async function readQueues(managementUrl: string, config: QueueSettings): Promise<Queue[]> {
  const { namePrefix, retryDelaysMs, rabbitmqUrl } = config;
  const own = new Set(declarations(new Names(namePrefix), retryDelaysMs).map(({ wireName }) => wireName));
  // The cast follows the management API's documentation.
  return ((await get(managementUrl, 'queues')) as readonly Queue[]).filter(
    ({ name, vhost }) => own.has(name) && (rabbitmqUrl === undefined || vhost === toVhost(rabbitmqUrl)),
  );
}

/** Reads the virtual host as amqplib does. */
const toVhost = (rabbitmqUrl: string) => querystring.unescape(new URL(rabbitmqUrl).pathname.slice(1)) || '/';

const isOffline = ({ online }: Queue) => online?.length === 0;

/**
 * Returns the queues that are offline or hold retries back. A missing work queue counts as offline, because RabbitMQ
 * 4.2 removes a queue that fails to start. Before Planbase's first start, there are no queues at all, which is no
 * fault.
 */
function listSuspects(queues: readonly Queue[], names: Names): Queue[] {
  if (queues.length === 0) return [];
  // A queue that fails to start is listed as online during each attempt, but without statistics. That tells something
  // only if other queues have statistics, because they can also be turned off. RabbitMQ 4.0.5 lists such a queue
  // with `messages: 0`, so only the absence of `consumers` shows it in all versions.
  const hasStatistics = ({ consumers }: Queue) => consumers !== undefined;
  const existing = queues.some(hasStatistics)
    ? queues.filter((queue) => hasStatistics(queue) || isOffline(queue))
    : queues;
  const missing = workQueues
    .map(({ name }) => ({ name: names.queue(name), online: [] }))
    .filter(({ name }) => !existing.some((queue) => queue.name === name));
  return [...missing, ...existing.filter((queue) => isOffline(queue) || (queue.messages_dlx ?? 0) > 0)];
}

function isStillStalled(before: Queue, now: Queue): boolean {
  if (now.name !== before.name) return false;
  if (isOffline(before) || isOffline(now)) return isOffline(before) && isOffline(now);
  // A busy, healthy queue may hold some retries at every reading. But unlike in a stall, its counts sometimes fall.
  return (
    (now.messages_dlx ?? 0) >= (before.messages_dlx ?? 0) && (now.messages ?? 0) >= (before.messages ?? 0)
  );
}

/**
 * Both symptoms appear when RabbitMQ has lost `rabbit_fifo_dlx_sup`, the supervisor of the workers that move retries
 * and dead letters. Only a restart brings it back (seen in 3.10.8 and 4.2.5).
 */
function describeStall(queue: Queue): Finding {
  const problem = isOffline(queue)
    ? `${queue.name} is missing or has no online member, so it neither accepts nor delivers messages.`
    : `${queue.name} is not passing on its retries or dead letters (messages_dlx is ${queue.messages_dlx}), so their plans stay failed.`;
  const fix =
    'Restart RabbitMQ before you delete any queue or data. It may have lost its process rabbit_fifo_dlx_sup: ' +
    'see docs/operate/troubleshoot.md#a-queue-has-stalled';
  return { part, problem, fix };
}

function checkAlarmsAndCopies(nodes: readonly Node[], queues: readonly Queue[]): Finding[] {
  const findings: Finding[] = [];
  const add = (problem: string, fix: string) => findings.push({ part, problem, fix });
  for (const { name, mem_alarm, disk_free_alarm } of nodes) {
    if (!mem_alarm && !disk_free_alarm) continue;
    const problem = `${name} has a memory or disk alarm, so new writes do not become searchable.`;
    add(problem, 'Free up memory or disk space on that node.');
  }
  const copies = Math.min(nodes.length, maxCopies);
  for (const { name, type, members = [] } of queues) {
    if (type !== 'quorum') {
      const problem = `${name} is not a quorum queue, so a broker crash loses its messages.`;
      add(problem, `rabbitmqctl delete_queue ${name}    # Planbase re-creates it and resends its messages`);
    } else if (members.length < copies) {
      const problem = `${name} has ${members.length} of ${copies} copies, so it stops if a single node goes down.`;
      const missing = nodes.find((node) => !members.includes(node.name))?.name;
      add(problem, `rabbitmq-queues add_member ${name} ${missing}`);
    }
  }
  return findings;
}

async function get(managementUrl: string, what: string): Promise<unknown> {
  const url = new URL(managementUrl);
  // The URL's path is RabbitMQ's `management.path_prefix`, or that of a proxy.
  url.pathname = `${url.pathname.replace(/\/$/, '')}/api/${what}`;
  const response = await fetch(url, { signal: AbortSignal.timeout(answerMs) });
  if (response.ok) return response.json();
  // RabbitMQ answers 401 both to a wrong password and to a user without the tag. Only its reason tells them apart.
  const body = (await response.json().catch(() => undefined)) as { readonly reason?: unknown } | undefined;
  const reason = typeof body?.reason === 'string' ? ` ${JSON.stringify(body.reason)}` : '';
  if (response.status === 404)
    throw new Error(`the management API returned 404 for ${url.pathname}. Give its address without /api`);
  const need = response.status === 401 ? '. It needs the password of a user with the tag monitoring' : '';
  throw new Error(`the management API returned ${response.status}${reason}${need}`);
}
