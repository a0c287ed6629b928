/** Requests URLs that third parties have written, without letting them reach this machine or its network. */
import { lookup } from 'node:dns/promises';
import { isIP, isIPv6 } from 'node:net';
import { hidePasswords } from '../../../src/lib/hide-passwords.ts';
import { Refusal, type Requester } from './download.ts';
import { checkUrl } from './public-address.ts';

const maxRedirects = 5;

/** IPv4 comes first, because many machines have no route for IPv6. */
async function resolve(host: string): Promise<string[]> {
  const found = await lookup(host, { all: true });
  return found.toSorted((a, b) => a.family - b.family).map(({ address }) => address);
}

/** Whether a URL is requested over HTTPS, although it says `http:`. */
export const isUpgraded = (url: URL | null, allowedOrigin: string | undefined): boolean =>
  url?.protocol === 'http:' && url.origin !== allowedOrigin;

/** @param allowedOrigin is requested without any check, but not the others that it redirects to */
export function guardFetch(allowedOrigin: string | undefined): Requester {
  return async (first, init) => {
    let url = toUrl(first);
    for (let redirects = 0; redirects <= maxRedirects; redirects++) {
      // Anybody on the way could rewrite a list that comes over plain HTTP. Most such hosts also serve HTTPS.
      if (isUpgraded(url, allowedOrigin)) url.protocol = 'https:';
      let response: Response;
      if (url.origin === allowedOrigin) response = await fetch(url, { ...init, redirect: 'manual' });
      else {
        const checked = await checkUrl(url, resolve);
        if ('refusal' in checked) {
          const redirect = redirects === 0 ? '' : `it redirects to ${hidePasswords(url.href)}, and `;
          throw new Refusal(redirect + checked.refusal);
        }
        response = await fetchFrom(checked.addresses, url, init);
      }
      const location = response.headers.get('location');
      if (location === null || ![301, 302, 303, 307, 308].includes(response.status)) return response;
      await response.body?.cancel();
      url = toUrl(location, url);
    }
    throw new Refusal(`it redirects more than ${maxRedirects} times`);
  };
}

function toUrl(text: string, base?: URL): URL {
  const url = URL.parse(text, base?.href);
  if (url === null) throw new Refusal(base ? 'it redirects to an invalid URL' : 'it is not a valid URL');
  return url;
}

/**
 * Connects to the addresses that were checked, since a second lookup could return others. The certificate must still be
 * that of the URL's host.
 */
export async function fetchFrom(
  addresses: readonly string[],
  url: URL,
  init: Parameters<Requester>[1],
): Promise<Response> {
  const headers = new Headers(init.headers);
  headers.set('host', url.host);
  const tls = isIP(url.hostname.replace(/^\[|\]$/g, '')) === 0 ? { serverName: url.hostname } : {};
  let failure: unknown = new Refusal('its host has no address');
  for (const address of addresses) {
    const pinned = new URL(url);
    pinned.hostname = isIPv6(address) ? `[${address}]` : address;
    try {
      return await fetch(pinned, { ...init, headers, tls, redirect: 'manual' });
    } catch (error) {
      init.signal.throwIfAborted();
      if (address === addresses[0]) failure = error;
    }
  }
  throw failure;
}
