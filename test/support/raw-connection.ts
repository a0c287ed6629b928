import { once } from 'node:events';
import { connect, type Socket } from 'node:net';

/** A connection for requests that a test writes byte by byte. */
export class RawConnection {
  readonly socket: Socket;
  /** Resolves when either side has closed the connection. */
  readonly closed: Promise<void>;
  readonly #received: Buffer[] = [];

  constructor(url: string) {
    this.socket = connect(Number(new URL(url).port), '127.0.0.1');
    const { promise, resolve } = Promise.withResolvers<void>();
    this.closed = promise;
    this.socket.on('data', (bytes: Buffer) => void this.#received.push(bytes));
    this.socket.on('error', () => {});
    this.socket.on('close', resolve);
  }

  /** Sends a GET, and reads only the beginning of the response until `readRest`. */
  static async stalled(url: string, path: string, headers: readonly string[]): Promise<RawConnection> {
    const connection = new RawConnection(url);
    const { socket } = connection;
    socket.write([`GET ${path} HTTP/1.1`, 'Host: a', 'Connection: close', ...headers, '', ''].join('\r\n'));
    await once(socket, 'data');
    socket.pause();
    return connection;
  }

  /** Reads until the server closes the connection. Returns the body, whose chunks are decoded (RFC 9112 §7.1). */
  async readRest(): Promise<string> {
    this.socket.resume();
    await this.closed;
    const answer = Buffer.concat(this.#received);
    const parts: Buffer[] = [];
    for (let at = answer.indexOf('\r\n\r\n') + 4; ;) {
      const from = answer.indexOf('\r\n', at) + 2;
      const length = Number.parseInt(answer.subarray(at, from).toString(), 16);
      if (from === 1 || !(length > 0)) return Buffer.concat(parts).toString();
      parts.push(answer.subarray(from, from + length));
      at = from + length + 2;
    }
  }

  /** All that was received so far. */
  get text(): string {
    return Buffer.concat(this.#received).toString();
  }

  /** The statuses of all responses so far. */
  get statuses(): number[] {
    return Array.from(this.text.matchAll(/HTTP\/1\.1 (\d{3}) /g), ([, status]) => Number(status));
  }

  /** Sends a chunk of a chunked body. */
  sendChunk(text: string): void {
    this.socket.write(chunk(text));
  }
}

/** Encodes a chunk of a chunked body (RFC 9112 §7.1). */
export function chunk(text: string): string {
  return `${Buffer.byteLength(text).toString(16)}\r\n${text}\r\n`;
}
