import type { BlockList } from 'node:net';
import type { Logger } from '../lib/log.ts';
import { findClientAddress, isTrustedProxy } from './client-address.ts';
import type { Principal } from './principal.ts';

/** Whose plans anybody may read, with the operations that the contract marks as `x-public`. */
export interface PublicAccess {
  readonly org: string;
  readonly trustedProxies: BlockList | undefined;
  /** Called for a request with `X-Forwarded-For` whose sender is not in `trustedProxies`. */
  readonly onUntrustedProxy: () => void;
}

/**
 * The least time between two warnings about an untrusted proxy. Any client can send `X-Forwarded-For`, and could
 * otherwise fill the log with them.
 */
const warnEveryMs = 3_600_000;

export function createPublicAccess(
  org: string,
  trustedProxies: BlockList | undefined,
  logger: Pick<Logger, 'warn'>,
): PublicAccess {
  let warnedMs = Number.NEGATIVE_INFINITY;
  const onUntrustedProxy = () => {
    if (performance.now() - warnedMs < warnEveryMs) return;
    warnedMs = performance.now();
    const advice =
      "All visitors behind this proxy share one rate limit. Add the proxy's address to TRUSTED_PROXIES.";
    logger.warn({ advice }, 'request forwarded by untrusted proxy');
  };
  return { org, trustedProxies, onUntrustedProxy };
}

const scopes: ReadonlySet<string> = new Set(['plans:read']);

/** Returns the principal of a request without a token. Its subject is its address. */
export function toAnonymous(access: PublicAccess, peer: string | undefined, headers: Headers): Principal {
  const forwardedFor = headers.get('x-forwarded-for');
  if (forwardedFor !== null && !isTrustedProxy(peer, access.trustedProxies)) access.onUntrustedProxy();
  return {
    subject: findClientAddress(peer, forwardedFor, access.trustedProxies),
    issuer: '',
    org: access.org,
    scopes,
    expiresAtS: Number.POSITIVE_INFINITY,
    isAnonymous: true,
  };
}
