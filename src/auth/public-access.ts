import type { BlockList } from 'node:net';
import { findClientAddress } from './client-address.ts';
import type { Principal } from './principal.ts';

/** Whose plans anybody may read, with the operations that the contract marks as `x-public`. */
export interface PublicAccess {
  readonly org: string;
  readonly trustedProxies: BlockList | undefined;
}

const scopes: ReadonlySet<string> = new Set(['plans:read']);

/** Returns the principal of a request without a token. Its subject is its address. */
export function toAnonymous(access: PublicAccess, peer: string | undefined, headers: Headers): Principal {
  return {
    subject: findClientAddress(peer, headers.get('x-forwarded-for'), access.trustedProxies),
    issuer: '',
    org: access.org,
    scopes,
    expiresAtS: Number.POSITIVE_INFINITY,
    isAnonymous: true,
  };
}
