import type { Config } from '../../config.ts';
import { AdminChannel } from '../../consumers/queues/admin-channel.ts';
import { declarations } from '../../consumers/queues/topology.ts';
import { Names } from '../../names.ts';
import { type Finding, isAtLeast } from './finding.ts';

const part = 'rabbitmq';
/** The first one whose quorum queues pass on dead letters at least once. */
const minVersion = [3, 10] as const;
const maxCopies = 3;
const answerMs = 5_000;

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
  readonly type?: string;
  readonly members?: readonly string[];
}

/** Checks nodes and queues, which AMQP does not show, with the management API. */
export async function checkQueues(
  managementUrl: string,
  { namePrefix, retryDelaysMs }: Pick<Config, 'namePrefix' | 'retryDelaysMs'>,
): Promise<Finding[]> {
  const own = new Set(declarations(new Names(namePrefix), retryDelaysMs).map(({ wireName }) => wireName));
  // The documented answers of the management API.
  const nodes = (await get(managementUrl, 'nodes')) as readonly Node[];
  const queues = ((await get(managementUrl, 'queues')) as readonly Queue[]).filter(({ name }) =>
    own.has(name),
  );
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
  const url = new URL(`/api/${what}`, managementUrl);
  const response = await fetch(url, { signal: AbortSignal.timeout(answerMs) });
  if (!response.ok) throw new Error(`the management API returned ${response.status}`);
  return response.json();
}
