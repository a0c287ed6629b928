import { type Channel, type ChannelModel, connect } from 'amqplib';
import { describeRefusedCertificate } from '../../lib/refused-certificate.ts';

const connectTimeoutMs = 5_000;
const closeTimeoutMs = 1_000;

/**
 * A connection to the broker by amqplib, for commands that Rascal lacks, or runs only when it connects: checking and
 * binding queues, reading their depths, getting a single message. It connects on first use, and again after a failure.
 * It never publishes, because the broker blocks connections that publish during an alarm.
 */
export class AdminChannel {
  readonly #url: string;
  #connection: ChannelModel | undefined;
  #channel: Channel | undefined;
  /** The last command, settled or not. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(url: string) {
    const withHeartbeat = new URL(url);
    // The heartbeat detects a connection that is open but dead.
    withHeartbeat.searchParams.set('heartbeat', '10');
    this.#url = withHeartbeat.href;
  }

  /**
   * Runs a command on the channel, after all earlier ones, because a command that fails closes the channel. Returns
   * undefined if the queue or exchange does not exist. Rejects if the broker is unreachable or refuses the command.
   */
  run<T>(command: (channel: Channel) => Promise<T>): Promise<T | undefined> {
    const outcome = this.#last.then(() => this.#run(command));
    this.#last = outcome.catch(() => {});
    return outcome;
  }

  async #run<T>(command: (channel: Channel) => Promise<T>): Promise<T | undefined> {
    try {
      return await command(await this.#open());
    } catch (error) {
      // In this case the broker closes the channel, but not the connection (AMQP 0-9-1, queue.declare, basic.get).
      if (error instanceof Error && error.message.includes('NOT_FOUND')) {
        this.#channel = undefined;
        return undefined;
      }
      await this.close();
      const refused = describeRefusedCertificate(error, 'RabbitMQ', 'RABBITMQ_URL');
      throw refused === undefined ? error : new Error(refused, { cause: error });
    }
  }

  /** Closes the connection. Unacknowledged messages return to their queue. */
  async close(): Promise<void> {
    const connection = this.#connection;
    this.#connection = undefined;
    this.#channel = undefined;
    if (connection === undefined) return;
    // A frozen broker does not respond to the close.
    await Promise.race([Promise.resolve(connection.close()).catch(() => {}), Bun.sleep(closeTimeoutMs)]);
  }

  async #open(): Promise<Channel> {
    if (this.#channel !== undefined) return this.#channel;
    if (this.#connection === undefined) {
      const connection = await connect(this.#url, { timeout: connectTimeoutMs });
      const forget = () => {
        if (this.#connection !== connection) return;
        this.#connection = undefined;
        this.#channel = undefined;
      };
      connection.on('error', forget);
      connection.on('close', forget);
      this.#connection = connection;
    }
    const channel = await this.#connection.createChannel();
    const forget = () => {
      if (this.#channel === channel) this.#channel = undefined;
    };
    channel.on('error', forget);
    channel.on('close', forget);
    this.#channel = channel;
    return channel;
  }
}
