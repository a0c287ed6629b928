/** Asks the Sentinels which servers a group has, and asks each of those for its state. It changes nothing. */
import { toReason } from '../../lib/error-reason.ts';
import type { Store } from '../connection.ts';
import { type Clients, inTime, type Report, toRecord } from './clients.ts';
import { positionKey } from './position.ts';
import { groupSettings, isLinked, parseInfo, type Server } from './server.ts';

export interface Survey {
  /** The server that most Sentinels name as the primary, or else one that a replica follows; undefined if neither answers. */
  readonly primary: Server | undefined;
  /** Whether any Sentinel has answered. */
  readonly hasSentinel: boolean;
  /** For how long all Sentinels have seen their primary down; 0 if one sees it up. */
  readonly primaryDownS: number;
  /** Whether two Sentinels name different primaries for the same epoch. They do so until the next failover. */
  readonly isSplit: boolean;
  /** The servers that have answered, each once. */
  readonly servers: readonly Server[];
  /** The other servers, each with the error that asking it has caused. */
  readonly absent: readonly { readonly address: string; readonly reason: string }[];
}

const settingNames = [...Object.keys(groupSettings), 'replica-priority', 'appendonly', 'appendfsync'];

const toAddress = ({ ip, port }: Report) => `${ip}:${port}`;

/** @param earlier the last survey, whose servers are asked if no Sentinel answers */
export async function survey(store: Store, clients: Clients, earlier?: Survey): Promise<Survey> {
  const views = await clients.askSentinels();
  const remembered = [...(earlier?.servers ?? []), ...(earlier?.absent ?? [])].map(({ address }) => address);
  // The Sentinels learn of a new replica only after up to ten seconds.
  const listed = earlier?.primary?.replicas.map(({ address }) => address) ?? [];
  const known = views.length > 0 ? views.flat().map(toAddress) : remembered;
  const addresses = [...new Set([...listed, ...known])].sort();
  clients.keepOnly(addresses);
  const answers = await Promise.all(
    addresses.map((address) =>
      readServer(store, clients, address).catch((error: unknown) => ({ address, reason: toReason(error) })),
    ),
  );
  const answered = answers.filter((answer) => 'id' in answer);
  // A server with two addresses must not vouch for itself. It keeps the one under which its primary lists it.
  const announced = answered.flatMap(({ replicas }) => replicas.map(({ address }) => address));
  const servers = Array.from(
    Map.groupBy(answered, ({ id }) => id).values(),
    (same) => same.find(({ address }) => announced.includes(address)) ?? same[0] ?? [],
  ).flat();
  const named = views.map(([primary = {}]) => answered.find(({ address }) => address === toAddress(primary)));
  const countVotes = ({ id }: Server) => named.filter((server) => server?.id === id).length;
  return {
    primary:
      servers.find((server) => countVotes(server) * 2 > views.length) ??
      servers.find((server) => server.upstream === undefined && isLinked(server)),
    hasSentinel: views.length > 0,
    isSplit: isSplit(views.map(([primary = {}]) => primary)),
    primaryDownS: Math.min(...views.map(([primary]) => Number(primary?.['s-down-time'] ?? 0) / 1_000)),
    servers,
    absent: answers.filter((answer) => 'reason' in answer),
  };
}

/** That can happen if a failover begins before the previous one has ended. The leader of one that runs is left out. */
function isSplit(primaries: readonly Report[]): boolean {
  const settled = primaries.filter(({ flags }) => !flags?.includes('failover_in_progress'));
  const byEpoch = Map.groupBy(settled, (report) => report['config-epoch']);
  return byEpoch.values().some((reports) => new Set(reports.map(toAddress)).size > 1);
}

async function readServer({ redis, names }: Store, clients: Clients, address: string): Promise<Server> {
  const client = await clients.reach(address);
  const [askedMs, { stream }] = [performance.now(), client];
  // One transaction, so that the role and the data belong to the same moment.
  const transaction = client
    .multi()
    .info()
    .select(redis.options.db ?? 0)
    .hget(names.state, 'number')
    .select(0)
    .hgetall(positionKey);
  const [answers, settings] = await inTime(
    Promise.all([
      transaction.exec().catch((error: Error & { previousErrors?: Error[] }) => {
        throw error.previousErrors?.[0] ?? error;
      }),
      client.call('CONFIG', 'GET', ...settingNames),
    ]),
  );
  const [info, , number, , offsets] = (answers ?? []).map(([error, answer]) => {
    if (error !== null) throw error;
    return answer;
  });
  const position = Object.entries(offsets as Report).map(([id, offset]) => [id, Number(offset)]);
  return {
    ...parseInfo(String(info)),
    address,
    askedMs,
    stream,
    number: Number(number),
    position: Object.fromEntries(position),
    settings: toRecord(settings),
  };
}
