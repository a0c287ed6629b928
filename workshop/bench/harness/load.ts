/** The load generator: a process that receives orders over IPC, one at a time. See `startLoad`. */
import type { Socket } from 'bun';
import { quantile } from '../../../load/runner/statistics.ts';

export interface Order {
  /** `http://127.0.0.1:PORT` */
  readonly url: string;
  readonly request: RequestKind;
  readonly requests: number;
  /** Number of keep-alive connections, each with one request at a time. */
  readonly connections: number;
  /** Whether to poll instead of sleeping while waiting for responses. */
  readonly polls: boolean;
}

/** A request to send repeatedly. */
export interface RequestKind {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Every `@N@` is replaced by a number that is unique to the request. */
  readonly body?: string;
  /** Every `@CHOICE@` in the path or the body is replaced by one of these, at random. */
  readonly choices?: readonly string[];
  /** The required status of all responses. */
  readonly status: number;
}

export interface Outcome {
  readonly tookMs: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
}

let unique = Date.now() * 1_000;

function toBytes({ method, path, headers, body = '', choices = [] }: RequestKind, host: string): Buffer {
  const choice = choices[Math.floor(Math.random() * choices.length)] ?? '';
  const content = body.replaceAll('@N@', String(++unique)).replaceAll('@CHOICE@', choice);
  const fields = { host, ...headers, 'content-length': Buffer.byteLength(content) };
  const lines = Object.entries(fields).map(([name, value]) => `${name}: ${value}\r\n`);
  return Buffer.from(
    `${method} ${path.replaceAll('@CHOICE@', choice)} HTTP/1.1\r\n${lines.join('')}\r\n${content}`,
  );
}

/** Whether a response is complete. Throws if it has another status. */
function isComplete(bytes: Buffer, status: number): boolean {
  const end = bytes.indexOf('\r\n\r\n');
  if (end === -1) return false;
  const head = bytes.toString('latin1', 0, end);
  if (!head.startsWith(`HTTP/1.1 ${status} `))
    throw new Error(`not ${status}: ${bytes.toString('utf8', 0, 2_000)}`);
  const length = /^content-length: *([0-9]+)/im.exec(head)?.[1];
  // Elasticsearch sends chunks. Its JSON has no such line breaks.
  if (length === undefined) return bytes.subarray(-5).toString() === '0\r\n\r\n';
  return bytes.length >= end + 4 + Number(length);
}

/** Sends requests over one connection, one after the other, while `next` returns true. */
async function runConnection({ url, request }: Order, next: () => boolean, tookMs: number[]): Promise<void> {
  const { hostname, port, host } = new URL(url);
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const fixed = request.body?.includes('@N@') || request.choices ? undefined : toBytes(request, host);
  let received: Buffer = Buffer.alloc(0);
  let sentMs = 0;
  const send = (socket: Socket) => {
    if (!next()) {
      resolve();
      socket.end();
      return;
    }
    const bytes = fixed ?? toBytes(request, host);
    sentMs = performance.now();
    if (socket.write(bytes) < bytes.length) reject(new Error('a request did not fit into the socket'));
  };
  await Bun.connect({
    hostname,
    port: Number(port),
    socket: {
      open: send,
      data(socket, chunk) {
        try {
          received = received.length === 0 ? Buffer.from(chunk) : Buffer.concat([received, chunk]);
          if (!isComplete(received, request.status)) return;
          tookMs.push(performance.now() - sentMs);
          received = Buffer.alloc(0);
          send(socket);
        } catch (error) {
          reject(error);
        }
      },
      error: (_socket, error) => reject(error),
      close: () => reject(new Error('the server closed the connection')),
    },
  });
  await promise;
}

async function run(order: Order): Promise<Outcome> {
  const tookMs: number[] = [];
  const beganMs = performance.now();
  let left = order.requests;
  let isWaiting = order.polls;
  const poll = () => {
    if (isWaiting) setImmediate(poll);
  };
  poll();
  try {
    const connections = Array.from({ length: order.connections });
    await Promise.all(connections.map(() => runConnection(order, () => left-- > 0, tookMs)));
  } finally {
    isWaiting = false;
  }
  return { tookMs: performance.now() - beganMs, p50Ms: quantile(tookMs, 0.5), p99Ms: quantile(tookMs, 0.99) };
}

process.on('message', (order: Order) => {
  run(order).then(
    (outcome) => process.send?.(outcome),
    (error: unknown) => process.send?.({ error: String(error) }),
  );
});
// The benchmark has ended.
process.on('disconnect', () => process.exit(0));
