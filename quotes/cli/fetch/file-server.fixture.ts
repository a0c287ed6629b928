import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { gzipSync } from 'node:zlib';
import { atEnd } from '../../../test/support/at-end.ts';
import { freePort } from '../../../test/support/ports.ts';

interface Fault {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly breaksAfter?: number;
  readonly stallsAfter?: number;
  readonly announces?: number;
  readonly ignoresIfRange?: boolean;
}

/** Serves files with validators and ranges, like a web server. It also answers as a proxy. It is stopped `atEnd`. */
export class FileServer {
  url = '';
  etag: 'strong' | 'weak' | 'none' = 'strong';
  /** Whether it compresses a whole file for a client that accepts gzip. The entity tag stays the same. */
  compresses = false;
  /** Each request takes the next one. */
  readonly faults: Fault[] = [];
  readonly statuses: number[] = [];
  readonly files = new Map<string, { readonly body: Buffer; readonly version: number }>();
  #version = 0;
  #last: ServerResponse | undefined;

  static async start(): Promise<FileServer> {
    const files = new FileServer();
    const server = createServer((request, response) => files.#answer(request, response));
    const port = freePort();
    await once(server.listen(port, '127.0.0.1'), 'listening');
    atEnd(() => server.close().closeAllConnections());
    files.url = `http://127.0.0.1:${port}`;
    return files;
  }

  publish(name: string, body: string | Uint8Array): void {
    this.files.set(name, { body: Buffer.from(body), version: ++this.#version });
  }

  /** Closes the connection of the last request. */
  disconnect(): void {
    this.#last?.destroy();
  }

  #answer({ url = '', headers }: IncomingMessage, response: ServerResponse): void {
    this.#last = response;
    const fault = this.faults.shift() ?? {};
    const begin = (status: number) => {
      this.statuses.push(status);
      return response.writeHead(status, fault.headers);
    };
    const file = this.files.get(new URL(url, this.url).pathname.slice(1));
    if (file === undefined || fault.status !== undefined) return void begin(fault.status ?? 404).end();
    const { body, version } = file;
    const etag = { strong: `"${version}"`, weak: `W/"${version}"`, none: undefined }[this.etag];
    const lastModified = new Date(Date.UTC(2020, 9, version)).toUTCString();
    // RFC 9110, 15.3.7.
    if (headers['if-range'] !== lastModified) response.setHeader('last-modified', lastModified);
    if (etag !== undefined) response.setHeader('etag', etag);
    const validator = etag ?? lastModified;
    if ((headers['if-none-match'] ?? headers['if-modified-since']) === validator)
      return void begin(304).end();
    const isRange =
      headers.range !== undefined && (fault.ignoresIfRange || headers['if-range'] === validator);
    const from = isRange ? Number(/\d+/.exec(headers.range ?? '')) : 0;
    if (isRange) response.setHeader('content-range', `bytes ${from}-${body.length - 1}/${body.length}`);
    const isPacked = this.compresses && !isRange && headers['accept-encoding']?.includes('gzip');
    if (isPacked) response.setHeader('content-encoding', 'gzip');
    const rest = isPacked ? gzipSync(body) : body.subarray(from);
    response.setHeader('content-length', fault.announces ?? rest.length);
    begin(isRange ? 206 : 200);
    if (fault.stallsAfter !== undefined) response.write(rest.subarray(0, fault.stallsAfter));
    else if (fault.breaksAfter === undefined) response.end(rest);
    else response.write(rest.subarray(0, fault.breaksAfter), () => response.socket?.end());
  }
}
