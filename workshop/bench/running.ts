import { readFileSync } from 'node:fs';
import type { Place } from './bench.ts';
import { compare } from './harness/compare.ts';
import { startServer } from './harness/processes.ts';
import { createPlan } from './plans.ts';

/** Measures what the running system costs without writes: memory and cached reads. */
export async function measureRunning(place: Place): Promise<string> {
  const { apiUrl, processes, token } = place;
  const mib = listOwn(place).reduce((sum, { pid }) => sum + residentMib(pid), 0);
  const bare = await startServer(place, 'bare', ['workshop/bench/servers/bare.ts'], '/');
  const pidsOf = (part: string) => processes.flatMap(({ name, pid }) => (name.startsWith(part) ? [pid] : []));
  const path = await createPlan(apiUrl, token);
  const read = { method: 'GET', path, headers: { authorization: `Bearer ${token}` }, status: 200 };
  const requests = await compare(place, [
    {
      name: 'cached GET, against Bun.serve',
      connections: 32,
      polls: true,
      subject: { url: apiUrl, pids: pidsOf('api'), request: read },
      baseline: { url: bare.url, pids: [bare.pid], request: read },
    },
  ]);
  return `memory of Planbase's processes: ${mib.toFixed(0)} MiB\n${requests}`;
}

/** Returns Planbase's processes, without the engines. */
export const listOwn = ({ processes }: Place) =>
  processes.filter(({ name }) => !/^(?:redis|rabbitmq|es\d)/.test(name));

/** Memory that processes share counts for each by its part. */
function residentMib(pid: number): number {
  const rollup = readFileSync(`/proc/${pid}/smaps_rollup`, 'latin1');
  return Number(/^Pss:\s+(\d+) kB/m.exec(rollup)?.[1]) / 1_024;
}
