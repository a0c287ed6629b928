/** bunfig.toml preloads this, so that no test depends on the day on which it runs. */
import { toDayVariables, usualDay } from './usual-day.ts';

/** Sets the day for this process, and for those that get its `process.env`. Tokens and leases stay on real time. */
export function setDay(day = usualDay): void {
  Object.assign(process.env, toDayVariables(day));
}

setDay();
