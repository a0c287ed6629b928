import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import type { Finding } from './finding.ts';

interface KernelSetting {
  readonly part: Finding['part'];
  readonly name: string;
  readonly min: number;
  /** The value to set. */
  readonly value: number;
  readonly risk: string;
}

const settings: readonly KernelSetting[] = [
  {
    part: 'redis',
    name: 'vm.overcommit_memory',
    min: 1,
    value: 1,
    risk: 'Redis may fail to rewrite its append-only file, which then fills the disk',
  },
  {
    part: 'elasticsearch',
    name: 'vm.max_map_count',
    min: 262_144,
    value: 1_048_576,
    risk: 'Elasticsearch runs out of memory maps, or refuses to start',
  },
  {
    part: 'planbase',
    name: 'net.ipv4.tcp_migrate_req',
    min: 1,
    value: 1,
    risk: 'a few connections may be reset when one of several API processes on a port stops',
  },
];

/** Checks this machine's kernel settings, but only for the services that have a local address in `urls`. */
export function checkKernel(urls: Readonly<Partial<Record<Finding['part'], readonly string[]>>>): Finding[] {
  return settings.flatMap(({ part, name, min, value, risk }) => {
    if (!urls[part]?.some(isLocal)) return [];
    const current = readSetting(name);
    if (current === undefined || current >= min) return [];
    const fix = `echo '${name} = ${value}' > /etc/sysctl.d/91-${name}.conf && sysctl --system`;
    return [{ part, problem: `${name} is ${current}, so ${risk}.`, fix }];
  });
}

function isLocal(url: string): boolean {
  const host = URL.parse(url)?.hostname.replace(/^\[|\]$/g, '') ?? '';
  const own = Object.values(networkInterfaces()).flatMap((each) => each?.map(({ address }) => address) ?? []);
  return host === 'localhost' || own.includes(host);
}

/** Reads a sysctl value; undefined if that fails, as on systems other than Linux. */
function readSetting(name: string): number | undefined {
  try {
    return Number(readFileSync(`/proc/sys/${name.replaceAll('.', '/')}`, 'utf8'));
  } catch {
    return undefined;
  }
}
