import { readdirSync, readFileSync } from 'node:fs';
import { listPids, readStat } from '../../../local/proc/identity.ts';
import type { Place } from '../bench.ts';

/** sysconf(_SC_CLK_TCK) is 100 on Linux. */
const usPerTick = 10_000;

/** Adds utime, stime, cutime, and cstime. The last two are those of child processes that have ended. */
const toCpuUs = (stat: readonly string[] = []): number =>
  stat.slice(11, 15).reduce((ticks, field) => ticks + Number(field), 0) * usPerTick;

/** Returns the IDs of the instance's processes whose names match. */
export const listPidsOf = ({ processes }: Place, names: RegExp): number[] =>
  processes.flatMap(({ name, pid }) => (names.test(name) ? [pid] : []));

/** Returns the CPU time of these processes together. It omits descendants, and so is cheap enough for each request. */
export const cpuUsOfProcesses = (pids: readonly number[]): number =>
  pids.reduce((us, pid) => us + toCpuUs(readStat(pid)), 0);

/**
 * Returns the CPU time that each process and its descendants have used, in microseconds, with a resolution of 10 ms.
 * RabbitMQ, for example, is a shell that starts an Erlang VM with its helpers.
 */
export function cpuUsOfTrees(pids: readonly number[]): number[] {
  const stats = new Map(listPids().map((pid) => [pid, readStat(pid) ?? []]));
  const children = Map.groupBy(stats.keys(), (pid) => Number(stats.get(pid)?.[1]));
  const sum = (pid: number): number => {
    return toCpuUs(stats.get(pid)) + (children.get(pid) ?? []).reduce((us, child) => us + sum(child), 0);
  };
  return pids.map(sum);
}

/**
 * Returns the CPU time that Java's compilers have used in Elasticsearch's nodes, in microseconds. While it grows
 * quickly, the nodes have not warmed up. On many cores, Java ends idle compiler threads, whose time is then missing.
 */
export function compilersCpuUs(place: Place): number {
  const threads = listPidsOf(place, /^es\d/).flatMap((pid) =>
    readdirSync(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}/stat`),
  );
  return threads.reduce((us, path) => us + readCompilerUs(path), 0);
}

/** Returns the CPU time of a compiler's thread, and 0 for any other. Linux cuts a thread's name to 15 characters. */
function readCompilerUs(statPath: string): number {
  try {
    const fields = readFileSync(statPath, 'latin1').split(' CompilerThre) ')[1]?.split(' ');
    // Only utime and stime belong to the thread.
    return toCpuUs(fields?.slice(0, 13));
  } catch {
    // The thread has ended since it was listed.
    return 0;
  }
}

/** Longer than a process waits before it starts background work. */
const idleMs = 500;
const maxBusyMs = 30_000;

/** Waits until a process has all but stopped using the CPU. */
export async function untilIdle(pid: number): Promise<void> {
  const readUs = () => cpuUsOfTrees([pid])[0] ?? 0;
  for (let waitedMs = 0; waitedMs < maxBusyMs; waitedMs += idleMs) {
    const beforeUs = readUs();
    await Bun.sleep(idleMs);
    if (readUs() - beforeUs <= 2 * usPerTick) return;
  }
  throw new Error(`Process ${pid} is still busy ${maxBusyMs / 1_000} s after its last request.`);
}

/** Returns the CPU time that the whole machine has used, in microseconds (proc_stat(5)). */
export function machineCpuUs(): number {
  const [line = ''] = readFileSync('/proc/stat', 'latin1').split('\n', 1);
  const [user = 0, nice = 0, system = 0, , , irq = 0, softIrq = 0] = line.split(/\s+/).slice(1).map(Number);
  return (user + nice + system + irq + softIrq) * usPerTick;
}
