import { toReason } from '../lib/error-reason.ts';
import type { Search } from './client.ts';

/** A node that takes longer counts as down. The status of the pipeline waits at most this long for Elasticsearch. */
const answerWithinMs = 2_000;
/** However many clients ask, a process asks each node at most once in this time. */
const reuseMs = 1_000;

type Health = 'green' | 'yellow' | 'red';
const healths: readonly Health[] = ['green', 'yellow', 'red'];

interface NodeState {
  /** The host and port, without credentials. */
  readonly address: string;
  /** The node's name, from its latest answer; absent if it has never answered this process. */
  readonly name?: string;
  readonly isUp: boolean;
  readonly reason?: string;
}

/** The nodes in the order of `ELASTICSEARCH_URLS`, and the health of the search index if a node has reported it. */
export interface ClusterState {
  readonly nodes: NodeState[];
  readonly health?: Health;
}

/** An entry of `ELASTICSEARCH_URLS`, with a client that connects only to that node. */
export interface Node {
  readonly url: string;
  readonly search: Search;
}

/** Asks each node itself how it is, because a cluster does not list the nodes that it has lost. */
export class NodeWatch {
  readonly #nodes: readonly Node[];
  readonly #names = new Map<string, string>();
  #latest: Promise<ClusterState> | undefined;
  #expiresMs = 0;

  constructor(nodes: readonly Node[]) {
    this.#nodes = nodes;
  }

  /** Never rejects. */
  read(): Promise<ClusterState> {
    if (this.#latest !== undefined && performance.now() < this.#expiresMs) return this.#latest;
    this.#expiresMs = Number.POSITIVE_INFINITY;
    this.#latest = this.#askAll().finally(() => {
      this.#expiresMs = performance.now() + reuseMs;
    });
    return this.#latest;
  }

  async #askAll(): Promise<ClusterState> {
    const [nodes, told] = await Promise.all([
      Promise.all(this.#nodes.map((node) => this.#ask(node))),
      Promise.all(this.#nodes.map(({ search }) => readHealth(search))),
    ]);
    // Take the best reported health, because a node that is cut off says red although the others serve the index.
    const health = healths.find((each) => told.includes(each));
    return { nodes, ...(health !== undefined && { health }) };
  }

  async #ask({ url, search }: Node): Promise<NodeState> {
    const reason = await search.info({}, once).then(({ name }) => void this.#names.set(url, name), toReason);
    const name = this.#names.get(url);
    return {
      address: new URL(url).host,
      ...(name !== undefined && { name }),
      isUp: reason === undefined,
      ...(reason !== undefined && { reason }),
    };
  }
}

const once = { maxRetries: 0, requestTimeout: answerWithinMs };

/** Returns what a node knows of the search index without asking the master, which may be the node that is down. */
async function readHealth(search: Search): Promise<string | undefined> {
  const request = { index: search.names.plans, local: true, timeout: '0s' };
  // Before version 8, the answer for a missing index has the status 408.
  const answer = await search.cluster.health(request, { ...once, ignore: [408] }).catch(() => undefined);
  return answer?.status;
}
