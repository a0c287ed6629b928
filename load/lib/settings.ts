/// <reference types="k6" />
import type { ConstantArrivalRateScenario } from 'k6/options';

/** Reads an environment variable, which `./dev load` or `k6 run -e NAME=value` sets. */
function required(name: string): string {
  const value = __ENV[name];
  if (value) return value;
  throw new Error(`${name} is not set. ./dev load sets it; with k6: k6 run -e ${name}=… load/steady.ts`);
}

/** The address of the API, without a trailing slash. */
export const url = required('PLANBASE_URL').replace(/\/$/, '');
/** A bearer token with the scopes plans:read and plans:write. */
export const token = required('PLANBASE_TOKEN');
/** The organization of the token. */
export const org = __ENV['LOAD_ORG'] || 'load.example';
/** Whether `teardown` leaves the plans. `./dev load` checks them first, and then deletes them itself. */
export const keepsPlans = __ENV['LOAD_KEEP'] === 'true';

/**
 * Returns LOAD_RATE (iterations a second), LOAD_VUS (concurrent clients) or LOAD_PLANS (plans to create before the load,
 * or to import).
 */
export function numberOr(name: 'LOAD_RATE' | 'LOAD_VUS' | 'LOAD_PLANS', fallback: number): number {
  const number = Number(__ENV[name] || fallback);
  if (Number.isInteger(number) && number > 0) return number;
  throw new Error(`${name} must be a positive whole number.`);
}

/** Returns LOAD_DURATION: the duration of the load in k6's syntax, such as `90s`. */
export function durationOr(fallback: string): string {
  return __ENV['LOAD_DURATION'] || fallback;
}

/**
 * A scenario with a constant rate, which does not depend on response times. k6 drops an iteration that finds no idle VU,
 * so there are enough from the start for iterations of `seconds` each.
 */
export function atRate(fallback: number, duration: string, seconds = 1): ConstantArrivalRateScenario {
  const rate = numberOr('LOAD_RATE', fallback);
  return {
    executor: 'constant-arrival-rate',
    rate,
    duration: durationOr(duration),
    preAllocatedVUs: Math.min(rate * seconds + 5, 200),
    maxVUs: 1_000,
  };
}
