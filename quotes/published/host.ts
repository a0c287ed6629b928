/** Downloads the files of a published folder. */
import { toReason } from '../../src/lib/error-reason.ts';
import { Outage, type ReadFile } from './folder.ts';
import { manifestPath } from './format.ts';

export interface HostOptions {
  readonly fetch?: ((url: string, init: RequestInit) => Promise<Response>) | undefined;
  readonly headers?: RequestInit['headers'];
  /** Ends all downloads. */
  readonly signal?: AbortSignal | undefined;
}

/** For a file with all its attempts. A stalled download must not hold up its quotes forever. */
const timeoutMs = 120_000;
const retryDelaysMs = [250, 1_000];

/** Buckets and CDNs report a passing failure with any of the 5xx. */
const isOutage = (status: number) => status >= 500 || status === 408 || status === 429;

/** @param folder with a final slash. Its query, such as a signature, is sent for every file */
export function readFromHost(folder: URL, options: HostOptions = {}): ReadFile {
  const { fetch: send = (url, init) => fetch(url, init), headers = {}, signal } = options;
  const running = new Set<AbortController>();
  // One listener for all downloads, because Node.js warns of a leak at the eleventh.
  const abortAll = () => {
    for (const download of running) download.abort(signal?.reason);
  };

  async function attempt(url: string, init: RequestInit): Promise<Uint8Array<ArrayBuffer> | Error> {
    try {
      const response = await send(url, init);
      if (response.ok) return new Uint8Array(await response.arrayBuffer());
      response.body?.cancel().catch(() => {});
      return new (isOutage(response.status) ? Outage : Error)(`HTTP ${response.status}`);
    } catch (cause) {
      // The query may be a secret.
      return new Outage(toReason(cause).replaceAll(folder.search, ''));
    }
  }

  return async (path, { skipsCache = false } = {}) => {
    signal?.throwIfAborted();
    const url = new URL(path + folder.search, folder).href;
    // Only the manifest changes under its name.
    const mode = skipsCache ? 'reload' : path === manifestPath ? 'no-cache' : undefined;
    const download = new AbortController();
    const init = { ...toCacheOption(mode), headers, referrerPolicy: 'no-referrer' as const };
    const timer = setTimeout(() => download.abort(new Error('the download timed out')), timeoutMs);
    running.add(download);
    signal?.addEventListener('abort', abortAll);
    try {
      for (let retries = 0; ; retries++) {
        const result = await attempt(url, { ...init, signal: download.signal });
        if (result instanceof Uint8Array) return result;
        const delayMs = retryDelaysMs[retries];
        if (!(result instanceof Outage) || delayMs === undefined || download.signal.aborted) throw result;
        await new Promise((resolve) => setTimeout(resolve, delayMs));
      }
    } finally {
      clearTimeout(timer);
      running.delete(download);
      if (running.size === 0) signal?.removeEventListener('abort', abortAll);
    }
  };
}

/** Cloudflare Workers refuse a request with a mode that they lack, and have none before compatibility date 2024-11-11. */
function toCacheOption(wanted: 'reload' | 'no-cache' | undefined): RequestInit {
  for (const cache of wanted === undefined ? [] : ([wanted, 'no-store'] as const)) {
    try {
      new Request('https://example.com', { cache });
      return { cache };
    } catch {}
  }
  return {};
}
