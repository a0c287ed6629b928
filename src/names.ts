/**
 * The names that a store uses in Redis, RabbitMQ and Elasticsearch. Installations that share engines have different
 * prefixes. Their names never collide: a prefix contains neither `.` nor `:`, and only the names of generations
 * (physical search indices) end with a number.
 */
export class Names {
  /** The prefix of every name. */
  readonly scope: string;
  /** Redis: the key of the hash `state`, from which the Redis functions derive all other keys. */
  readonly state: string;
  /** Redis: the stream of changes, which only the commit function writes. */
  readonly changes: string;
  /** Elasticsearch: the alias that points to the live generation. */
  readonly plans: string;
  /** Elasticsearch: the index of all revisions. */
  readonly history: string;
  /** RabbitMQ: the topic exchange for announcements of changes. */
  readonly exchange: string;

  /** @param prefix a value that the setting `NAME_PREFIX` allows */
  constructor(prefix: string = defaultPrefix) {
    this.scope = prefix;
    this.state = this.key('state');
    this.changes = this.key('changes');
    this.plans = `${this.scope}-plans`;
    this.history = `${this.scope}-history`;
    this.exchange = `${this.scope}.changes`;
  }

  /** Returns a key in Redis. All keys of a store are in one slot of a cluster. */
  key(name: string): string {
    return `{${this.scope}}:${name}`;
  }

  /** Returns the name of a queue in RabbitMQ. */
  queue(name: string): string {
    return `${this.scope}.${name}`;
  }

  /**
   * Returns whether an index is a generation of this store. A pattern like `planbase-plans-*` can also match
   * generations of others.
   */
  isGeneration(index: string): boolean {
    const id = index.startsWith(`${this.plans}-`) ? index.slice(this.plans.length + 1) : '';
    return /^\d+$/.test(id);
  }
}

export const defaultPrefix = 'planbase';
/** Keeps index names far below the 255 bytes that Elasticsearch allows. */
export const maxPrefixLength = 32;
