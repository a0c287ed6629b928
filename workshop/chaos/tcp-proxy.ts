import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';

export type Disturbance = 'cut' | 'hang' | 'mute' | 'slow';

/** One direction of a connection. */
interface Direction {
  /** Disturbances that block this direction. */
  readonly blockedBy: readonly Disturbance[];
  /** Steps to run, in order, when the direction is no longer blocked. */
  readonly delayed: (() => void)[];
}

/**
 * Decides what a connection gets instead of a response: with `cut`, it is closed when the service has executed the
 * request; with `mute`, nothing more.
 */
export type Judge = (request: Buffer) => 'cut' | 'mute' | undefined;

interface Connection {
  readonly ends: readonly [Socket, Socket];
  readonly directions: readonly Direction[];
}

/**
 * A proxy for all connections from one process to one service on this machine. It can be disturbed in four ways, also
 * at the same time:
 *
 * - `cut`: closes all connections and refuses new ones.
 * - `hang`: accepts connections but forwards nothing. Afterwards all data arrives, as with TCP retransmission, even if
 *   the sender has closed the connection meanwhile.
 * - `mute`: forwards requests at once, but responses only afterwards.
 * - `slow`: forwards requests at once, and the responses that have gathered every `slowMs`.
 */
export class TcpProxy {
  readonly #server = createServer((socket) => this.#pass(socket));
  readonly #connections = new Set<Connection>();
  readonly #disturbed: Record<Disturbance, number> = { cut: 0, hang: 0, mute: 0, slow: 0 };
  readonly #servicePort: number;
  readonly #judge: Judge;

  private constructor(servicePort: number, judge: Judge) {
    this.#servicePort = servicePort;
    this.#judge = judge;
  }

  static async to(servicePort: number, judge: Judge = () => undefined): Promise<TcpProxy> {
    const proxy = new TcpProxy(servicePort, judge);
    await once(proxy.#server.listen(0, '127.0.0.1'), 'listening');
    return proxy;
  }

  /** The port on which the proxy listens. */
  get port(): number {
    // A server on a TCP port has an address of this type.
    return (this.#server.address() as AddressInfo).port;
  }

  /** Returns a function that ends the disturbance. */
  disturb(disturbance: Disturbance, slowMs = 1_000): () => void {
    this.#disturbed[disturbance] += 1;
    if (disturbance === 'cut') this.#breakAll();
    const trickle = disturbance === 'slow' ? setInterval(() => this.#release('slow'), slowMs) : undefined;
    return () => {
      clearInterval(trickle);
      this.#disturbed[disturbance] -= 1;
      this.#release();
    };
  }

  /** Calls `listener` with each line that clients send on later connections. */
  onRequestLine(listener: (line: string) => void): void {
    this.#server.on('connection', (input) => {
      // Broken connections are the proxy's purpose.
      createInterface({ input })
        .on('line', listener)
        .on('error', () => {});
    });
  }

  close(): void {
    this.#server.close();
    this.#breakAll();
  }

  /** Forwards the delayed data that no disturbance blocks, apart from the `ignored` one. */
  #release(ignored?: Disturbance): void {
    for (const { directions } of this.#connections) {
      const free = directions.filter((direction) => !this.#isBlocked(direction, ignored));
      for (const step of free.flatMap(({ delayed }) => delayed.splice(0))) step();
    }
  }

  #isBlocked({ blockedBy }: Direction, ignored?: Disturbance): boolean {
    return blockedBy.some((disturbance) => disturbance !== ignored && this.#disturbed[disturbance] > 0);
  }

  #breakAll(): void {
    for (const { ends } of this.#connections) for (const end of ends) end.destroy();
    this.#connections.clear();
  }

  #pass(client: Socket): void {
    client.on('error', () => client.destroy());
    if (this.#disturbed.cut > 0) {
      client.destroy();
      return;
    }
    const service = connect(this.#servicePort, '127.0.0.1');
    service.on('error', () => service.destroy());
    const requests: Direction = { blockedBy: ['hang'], delayed: [] };
    const answers: Direction = { blockedBy: ['hang', 'mute', 'slow'], delayed: [] };
    const connection: Connection = { ends: [client, service], directions: [requests, answers] };
    this.#connections.add(connection);
    client.on('data', (request: Buffer) => {
      const fate = this.#judge(request);
      // All data waits behind a step that never runs.
      if (fate !== undefined) answers.delayed.push(() => {});
      if (fate === 'cut') service.once('data', () => [client, service].forEach((end) => void end.destroy()));
    });
    this.#carry(connection, requests, client, service);
    this.#carry(connection, answers, service, client);
  }

  #carry(connection: Connection, direction: Direction, from: Socket, to: Socket): void {
    const schedule = (step: () => void) => {
      if (this.#isBlocked(direction) || direction.delayed.length > 0) direction.delayed.push(step);
      else step();
    };
    from.on('data', (bytes: Buffer) => schedule(() => to.write(bytes)));
    from.on('close', () =>
      schedule(() => {
        to.end();
        this.#connections.delete(connection);
      }),
    );
  }
}
