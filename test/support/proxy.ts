import { type Judge, TcpProxy } from '../../workshop/chaos/tcp-proxy.ts';
import { atEnd } from './at-end.ts';

/**
 * Starts a proxy to `target`. It closes the connection instead of answering the first request that contains `marker`:
 * the request was executed, but the client does not know. `cuts` returns how often this has happened.
 */
export async function cutAfter(target: URL, marker: string) {
  let cuts = 0;
  const proxy = await startProxy(target, (request) =>
    cuts === 0 && request.includes(marker) && ++cuts ? 'cut' : undefined,
  );
  return { ...proxy, cuts: () => cuts };
}

/**
 * Starts a proxy to `target`. After `hang`, a connection gets no more replies once it has sent `marker`. After `recover`,
 * new connections work again.
 */
export async function hangOn(target: URL, marker: string) {
  let isHanging = false;
  const proxy = await startProxy(target, (request) =>
    isHanging && request.includes(marker) ? 'mute' : undefined,
  );
  return {
    ...proxy,
    hang() {
      isHanging = true;
    },
    recover() {
      isHanging = false;
    },
  };
}

/** The proxy is stopped `atEnd`, or before by `stop`. */
async function startProxy({ port, protocol }: URL, judge: Judge) {
  const proxy = await TcpProxy.to(Number(port), judge);
  atEnd(() => proxy.close());
  return { url: `${protocol}//127.0.0.1:${proxy.port}`, stop: () => proxy.close() };
}
