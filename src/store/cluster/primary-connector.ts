import { createConnection, isIP, Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { AbstractConnector, Redis, type RedisOptions } from 'ioredis';
import { RefusedError } from '../errors.ts';
import { type NodeAddress, readShard, type Shard, severalShards } from './shard.ts';

/** The fields of `INFO`. */
export type Info = Readonly<Record<string, string | undefined>>;

/** The shard as one node reports it, and the address at which that node was asked. */
type View = Shard & { readonly asked: NodeAddress };

const answerMs = 1_000;
const watchMs = 1_000;
/** Maximum number of node addresses to remember: twice the nodes of the largest shard on AWS. */
const maxKnown = 12;

/**
 * Opens the sockets of one ioredis connection. It connects to the host of the URL or, if that host turns out to be in
 * cluster mode, to the primary of its shard. `Redis.Cluster` is not used, because it resends commands, and sends those
 * without a key, such as `WAIT`, `SCAN` and `FUNCTION LOAD`, to an arbitrary node.
 *
 * Before it connects to a cluster, it asks all known nodes and the host of the URL, which may be any node, for the
 * primary. The connection becomes ready only at a primary. It is closed when that primary fails, redirects a command,
 * or has been replaced, or when the cluster gets another shard.
 */
export class PrimaryConnector extends AbstractConnector {
  readonly #options: RedisOptions;
  readonly #seed: NodeAddress;
  readonly #onCluster: (info: Info) => void;
  #isCluster = false;
  #known: readonly NodeAddress[] = [];
  /** Where the newest socket leads. */
  #target: NodeAddress;

  /** @param onCluster called once, before the first socket to a cluster is ready */
  constructor(options: RedisOptions, onCluster: (info: Info) => void) {
    super(options.disconnectTimeout ?? 0);
    this.#options = options;
    this.#seed = { host: options.host ?? '', port: options.port ?? 0 };
    this.#target = this.#seed;
    this.#onCluster = onCluster;
  }

  override check(info: Info): boolean {
    if (this.#isCluster) return info['role'] !== 'slave';
    if (info['cluster_enabled'] !== '1') return true;
    this.#isCluster = true;
    this.#onCluster(info);
    return false;
  }

  /**
   * Never rejects, because ioredis would then stop reconnecting. On failure it returns a closed socket, which makes
   * ioredis report `firstError` and retry.
   */
  override async connect(): Promise<Socket> {
    this.connecting = true;
    delete this.firstError;
    try {
      const view = await (this.#isCluster ? this.#findPrimary() : undefined);
      if (view !== undefined) this.#target = view.isHere ? view.asked : (view.addresses[0] ?? view.asked);
      if (this.connecting) return this.#open();
    } catch (error) {
      if (error instanceof Error) this.firstError = error;
    }
    return new Socket().destroy();
  }

  /** Checks every second that a connection leads to the primary of the only shard, until it ends. */
  watch(redis: Redis): void {
    const check = async () => {
      const { stream } = redis;
      // Other errors are ignored, because ioredis reopens a failed connection anyway.
      const isWrong = await this.#isReplaced(redis).catch((error) => error instanceof RefusedError);
      if (isWrong && redis.status === 'ready' && redis.stream === stream) redis.disconnect(true);
      if (redis.status !== 'end') timer.refresh();
    };
    const timer = setTimeout(check, watchMs).unref();
  }

  async #isReplaced(redis: Redis): Promise<boolean> {
    const shard = await readShard(redis, this.#target.host);
    if (!shard.isHere) return true;
    this.#learn(shard);
    // A primary that is cut off from the others does not hear of its successor.
    return shard.isDegraded && (await this.#findPrimary()).epoch > shard.epoch;
  }

  #open(): Socket {
    const address = { ...this.#target, family: this.#options.family };
    const stream = this.#options.tls
      ? connectTls({ ...address, ...toTls(address) })
      : createConnection(address);
    stream.once('error', (error: Error) => {
      this.firstError = error;
    });
    this.stream = stream;
    return stream;
  }

  async #findPrimary(): Promise<View> {
    // The host of the URL comes last, because it may lead to another node the next time.
    const asked = [...this.#known.filter((node) => !isSame(node, this.#seed)), this.#seed];
    const answers = await Promise.allSettled(asked.map((address) => this.#ask(address)));
    const [newest] = answers
      .flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []))
      .sort((a, b) => b.epoch - a.epoch || Number(b.isHere) - Number(a.isHere));
    const errors = answers.flatMap((answer) => (answer.status === 'rejected' ? [answer.reason] : []));
    // One node's report of several shards is enough: only the two primaries involved know that a slot is migrating.
    const refusal = errors.find((error) => error.message === severalShards);
    if (refusal !== undefined || newest === undefined) throw refusal ?? errors.at(-1);
    this.#learn(newest);
    return newest;
  }

  /**
   * Remembers the shard's addresses. If some are missing, as in a failover, the known ones stay, because the next
   * primary may be among them.
   */
  #learn({ addresses, size }: Shard): void {
    const missing = this.#known.filter((node) => !addresses.some((each) => isSame(each, node)));
    this.#known = addresses.length < size ? [...addresses, ...missing].slice(0, maxKnown) : addresses;
  }

  async #ask(asked: NodeAddress): Promise<View> {
    const { username, password, family, tls } = this.#options;
    const client = new Redis({
      ...{ ...asked, username, password, family },
      ...(tls && { tls: toTls(asked) }),
      enableReadyCheck: false,
      maintNotifications: 'disabled',
      connectTimeout: answerMs,
      commandTimeout: answerMs,
      disconnectTimeout: 0,
      retryStrategy: null,
    });
    // Only the `error` event has the cause of a failure. Commands just reject with "Connection is closed."
    const failed = new Promise<never>((_, reject) => client.on('error', reject));
    try {
      return { ...(await Promise.race([failed, readShard(client, asked.host)])), asked };
    } finally {
      client.disconnect();
    }
  }
}

const isSame = (a: NodeAddress, b: NodeAddress) => a.host === b.host && a.port === b.port;

/** Sets the TLS server name (SNI), by which proxies route. It must not be an IP address (RFC 6066, section 3). */
const toTls = ({ host }: NodeAddress) => (isIP(host) ? {} : { servername: host });
