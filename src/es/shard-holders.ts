import type { Search } from './client.ts';
import type { NodeWatch } from './node-watch.ts';

const checkEveryMs = 10_000;

/**
 * Knows which nodes have a shard of the search index. One shard and its replica are on only two of three nodes. The third
 * must pass each search on and read its hits again, which costs more than a small search itself. Every node can answer
 * every search, so an outdated list costs only that time.
 */
export class ShardHolders {
  readonly #search: Search;
  readonly #nodeWatch: NodeWatch;
  #addresses: readonly string[] = [];
  #nextCheckAtMs = 0;

  constructor(search: Search, nodeWatch: NodeWatch) {
    this.#search = search;
    this.#nodeWatch = nodeWatch;
  }

  /**
   * Returns the hosts and ports of the nodes that had a shard at the last check, and starts another check if one is
   * due. Returns none unless the whole cluster was healthy, so that a struggling one gets its searches on all nodes.
   */
  list(): readonly string[] {
    const hasChoice = this.#search.connectionPool.size > 1;
    if (hasChoice && performance.now() >= this.#nextCheckAtMs) void this.#check();
    return this.#addresses;
  }

  async #check(): Promise<void> {
    this.#nextCheckAtMs = performance.now() + checkEveryMs;
    this.#addresses = await this.#find().catch(() => []);
  }

  async #find(): Promise<string[]> {
    const { nodes, health } = await this.#nodeWatch.read();
    if (health !== 'green' || nodes.some(({ isUp }) => !isUp)) return [];
    const shards = await this.#search.searchShards({ index: this.#search.names.plans, local: true });
    const holders = Object.values(shards.nodes).map(({ name }) => name);
    return nodes.filter(({ name = '' }) => holders.includes(name)).map(({ address }) => address);
  }
}
