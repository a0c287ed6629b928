import { milliseconds } from './durations.ts';
import { InvalidOptions, rejectOthers } from './refusals.ts';
import type { Script } from './vu.ts';

/** An object in a script's `options`. */
type Config = Readonly<Record<string, unknown>>;

export interface Ramp {
  /** Iterations per second at its start and end. The rate changes linearly. */
  readonly from: number;
  readonly to: number;
  readonly forMs: number;
}

/** Starts iterations at a given rate, whether or not earlier ones have ended (open model). */
export interface Arrivals {
  readonly vus: number;
  readonly maxVus: number;
  readonly ramps: readonly Ramp[];
}

/** Starts an iteration whenever an earlier one has ended (closed model). */
export interface Loops {
  readonly vus: number;
  readonly iterations: number;
  readonly forMs: number;
}

export interface Scenario {
  readonly name: string;
  /** The function that an iteration calls. */
  readonly exec: string;
  readonly executor: Arrivals | Loops;
}

/** Throws for the options that k6 refuses, and for those that only k6 knows. */
export function readOptions({ options, functions }: Pick<Script, 'options' | 'functions'>) {
  const { scenarios, vus, duration, iterations, ...rest } = options;
  const { thresholds = {}, setupTimeout = '60s', teardownTimeout = '60s', ...others } = rest;
  rejectOthers('option', others);
  if (scenarios !== undefined && (duration ?? iterations) !== undefined)
    throw new InvalidOptions('k6 refuses duration and iterations next to scenarios.');
  // Each value of a script is checked where it is used.
  const configs = (scenarios ?? { default: toDefaultScenario(options) }) as Readonly<Record<string, Config>>;
  return {
    scenarios: Object.entries(configs).map(([name, { exec = 'default', ...config }]): Scenario => {
      if (typeof exec !== 'string' || !functions.includes(exec))
        throw new InvalidOptions(`The script exports no function ${exec} for the scenario ${name}.`);
      return { name, exec, executor: readExecutor(config) };
    }),
    thresholds: thresholds as Readonly<Record<string, readonly unknown[]>>,
    setupTimeoutMs: toMs('setupTimeout', setupTimeout, 0),
    teardownTimeoutMs: toMs('teardownTimeout', teardownTimeout, 0),
  };
}

function toDefaultScenario({ vus, duration, iterations }: Config): Config {
  if (iterations !== undefined)
    return { executor: 'shared-iterations', vus, iterations, maxDuration: duration };
  if (duration !== undefined) return { executor: 'constant-vus', vus, duration };
  // k6 then ignores `vus`, too.
  return { executor: 'shared-iterations' };
}

function readExecutor({ executor, ...config }: Config): Arrivals | Loops {
  switch (executor) {
    case 'constant-arrival-rate': {
      const { rate, duration, ...rest } = config;
      const perS = toCount('rate', rate, 1);
      return readArrivals([{ from: perS, to: perS, forMs: toMs('duration', duration) }], rest);
    }
    case 'ramping-arrival-rate': {
      const { startRate = 0, stages, ...rest } = config;
      return readArrivals(readStages(toCount('startRate', startRate, 0), stages), rest);
    }
    case 'constant-vus': {
      const { vus = 1, duration, ...others } = config;
      rejectOthers('option', others);
      const forMs = toMs('duration', duration);
      return { vus: toCount('vus', vus, 1), iterations: Number.POSITIVE_INFINITY, forMs };
    }
    case 'shared-iterations': {
      const { vus: givenVus = 1, iterations = 1, maxDuration = '10m', ...others } = config;
      rejectOthers('option', others);
      const vus = toCount('vus', givenVus, 1);
      if (Number(iterations) < vus)
        throw new InvalidOptions(`k6 refuses fewer iterations (${iterations}) than VUs (${vus}).`);
      return {
        vus,
        iterations: toCount('iterations', iterations, 1),
        forMs: toMs('maxDuration', maxDuration),
      };
    }
    default:
      throw new InvalidOptions(`This runner does not know the executor ${executor}. k6 may.`);
  }
}

function readStages(startRate: number, stages: unknown): Ramp[] {
  if (!Array.isArray(stages) || stages.length === 0) throw new InvalidOptions('k6 needs at least one stage.');
  let from = startRate;
  return stages.map(({ target, duration }) => {
    const ramp = { from, to: toCount('target', target, 0), forMs: toMs('duration', duration, 0) };
    from = ramp.to;
    return ramp;
  });
}

function readArrivals(
  ramps: readonly Ramp[],
  { preAllocatedVUs, maxVUs = preAllocatedVUs, ...others }: Config,
) {
  rejectOthers('option', others);
  const vus = toCount('preAllocatedVUs', preAllocatedVUs, 0);
  return { ramps, vus, maxVus: toCount('maxVUs', maxVUs, vus) };
}

function toCount(name: string, value: unknown, min: number): number {
  if (typeof value === 'number' && Number.isInteger(value) && value >= min) return value;
  throw new InvalidOptions(`k6 needs a whole number of at least ${min} for ${name}, but it is ${value}.`);
}

function toMs(name: string, duration: unknown, minMs = 1_000): number {
  const ms = typeof duration === 'string' || typeof duration === 'number' ? milliseconds(duration) : -1;
  if (ms >= minMs) return ms;
  throw new InvalidOptions(`k6 needs at least ${minMs / 1_000}s for ${name}, but it is ${duration}.`);
}
