import {
  BaseConnection,
  type ConnectionRequestOptions,
  type ConnectionRequestOptionsAsStream,
  type ConnectionRequestParams,
  type ConnectionRequestResponse,
  type ConnectionRequestResponseAsStream,
  errors,
} from '@elastic/elasticsearch';
import { toReason } from '../lib/error-reason.ts';

/**
 * A connection to a node that uses Bun's `fetch`. The Elasticsearch client has two connection classes of its own, but
 * on Bun, one fails on its first call, and the other uses `node:http`, which takes several times as much CPU.
 */
export class FetchConnection extends BaseConnection {
  override request(
    params: ConnectionRequestParams,
    options: ConnectionRequestOptions,
  ): Promise<ConnectionRequestResponse>;
  override request(
    params: ConnectionRequestParams,
    options: ConnectionRequestOptionsAsStream,
  ): Promise<ConnectionRequestResponseAsStream>;
  override async request(
    { method, path, querystring, headers, body }: ConnectionRequestParams,
    { signal, timeout, ...options }: ConnectionRequestOptions | ConnectionRequestOptionsAsStream,
  ): Promise<ConnectionRequestResponse | ConnectionRequestResponseAsStream> {
    if ('asStream' in options) throw new errors.ConfigurationError('a response cannot be a stream');
    const { origin, pathname } = this.url;
    const query = querystring ? `?${querystring}` : '';
    const ending = new AbortController();
    const end = () => ending.abort();
    let isTooSlow = false;
    const timer = setTimeout(
      () => {
        isTooSlow = true;
        end();
      },
      timeout ?? this.timeout ?? undefined,
    );
    signal?.addEventListener('abort', end, { once: true });
    try {
      const response = await fetch(`${origin}${pathname.replace(/\/$/, '')}${path}${query}`, {
        method,
        // Node's type allows several values for a header, which the client never sends. Compression is turned off,
        // because it would take more CPU than it saves.
        headers: {
          ...(headers as Record<string, string>),
          ...noCompression,
          ...(this.headers as typeof noCompression),
        },
        // The client sends no streams.
        ...(body != null && { body: body as string | Buffer<ArrayBuffer> }),
        signal: ending.signal,
        redirect: 'manual',
        // Ignore environment variables such as `HTTP_PROXY`.
        proxy: false,
      });
      return {
        statusCode: response.status,
        headers: Object.fromEntries(response.headers),
        body: await response.text(),
      };
    } catch (error) {
      if (isTooSlow) throw new errors.TimeoutError('Request timed out');
      if (signal?.aborted) throw new errors.RequestAbortedError('Request aborted');
      throw new errors.ConnectionError(toReason(error), undefined, {
        cause: error,
        redaction: { type: 'remove' },
      });
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
    }
  }

  /** Bun closes unused connections by itself. */
  override async close(): Promise<void> {}
}

const noCompression = { 'accept-encoding': 'identity' };
