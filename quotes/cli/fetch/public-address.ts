/** Which addresses a third party may send a download to. Makes no connection. */
import { BlockList, isIP } from 'node:net';

function toList(family: 'ipv4' | 'ipv6', networks: string): BlockList {
  const list = new BlockList();
  for (const [address = '', length] of networks
    .trim()
    .split(/\s+/)
    .map((each) => each.split('/')))
    list.addSubnet(address, Number(length), family);
  return list;
}

/** IANA's registries of special-purpose addresses (RFC 6890), with multicast. */
const specialV4 = toList(
  'ipv4',
  `0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12 192.0.0.0/24 192.0.2.0/24
   192.88.99.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3`,
);
/** Outside it are loopback, private and link-local addresses, and most that embed one of IPv4. */
const globalV6 = toList('ipv6', '2000::/3');
const specialV6 = toList('ipv6', '2001::/23 2001:db8::/32 2002::/16 3fff::/20');

export function isPublic(address: string): boolean {
  const family = isIP(address);
  if (family === 4) return !specialV4.check(address, 'ipv4');
  return family === 6 && globalV6.check(address, 'ipv6') && !specialV6.check(address, 'ipv6');
}

/**
 * Returns the addresses to connect to, or why the URL is refused.
 *
 * @param resolve returns all addresses of a host name
 */
export async function checkUrl(
  url: URL,
  resolve: (host: string) => Promise<readonly string[]>,
): Promise<{ readonly addresses: readonly string[] } | { readonly refusal: string }> {
  if (url.protocol !== 'https:') return { refusal: 'it is not an HTTPS address' };
  if (url.username !== '' || url.password !== '') return { refusal: 'it has a user name or password' };
  // The parser has turned other spellings, such as 0x7f.1, into the usual one.
  const host = url.hostname.replace(/^\[|\]$/g, '');
  const addresses = isIP(host) === 0 ? await resolve(host) : [host];
  const other = addresses.find((address) => !isPublic(address));
  return other === undefined ? { addresses } : { refusal: `${other} is a private or reserved address` };
}
