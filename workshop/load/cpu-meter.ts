import type { Api } from '../../local/api.ts';
import type { Control } from '../../local/control.ts';
import { cpuUsOfTrees } from '../bench/harness/cpu.ts';
import { untilIdle } from '../journal/pipeline.ts';

const maxWaitMs = 120_000;

/** CPU time of a local instance in seconds, without the load generator. */
export interface CpuUse {
  /** Of Planbase's processes. Too low if one restarts meanwhile. */
  readonly planbase: number;
  /** Of everything that `./dev up` started, including engines. */
  readonly all: number;
}

/**
 * Measures the CPU time that a local instance uses from now on. The returned function waits until no write is pending,
 * and resolves with undefined if some still are after two minutes.
 */
export async function startCpuMeter(
  control: Control,
  admin: Api,
): Promise<() => Promise<CpuUse | undefined>> {
  const { parts, supervisorPid } = await control.status();
  const pids = parts.flatMap(({ kind, pid }) => (kind === 'role' && pid !== null ? [pid] : []));
  const read = (): CpuUse => {
    const [all = 0, ...own] = cpuUsOfTrees([supervisorPid, ...pids]).map((us) => us / 1_000_000);
    return { all, planbase: own.reduce((sum, one) => sum + one, 0) };
  };
  const before = read();
  return async () => {
    if (!(await untilIdle(admin, maxWaitMs, console.log))) return undefined;
    const after = read();
    return { all: after.all - before.all, planbase: after.planbase - before.planbase };
  };
}
