import { BlockList, isIPv4, isIPv6 } from 'node:net';

export const toFamily = (address: string) => (isIPv4(address) ? 'ipv4' : 'ipv6');

/** Returns the networks of a list such as `127.0.0.1, 10.0.0.0/8`; undefined if an entry is neither. */
export function parseNetworks(text: string): BlockList | undefined {
  const networks = new BlockList();
  for (const entry of text.split(',')) {
    const [, address = '', length] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(entry.trim()) ?? [];
    const bits = isIPv4(address) ? 32 : 128;
    if (!(isIPv4(address) || isIPv6(address)) || Number(length ?? bits) > bits) return undefined;
    networks.addSubnet(address, Number(length ?? bits), toFamily(address));
  }
  return networks;
}
