import { InvalidOptions } from './refusals.ts';

const unitMs: Readonly<Record<string, number>> = { ms: 1, s: 1_000, m: 60_000, h: 3_600_000 };

/** Converts a duration in k6's syntax, such as `1m30s` or a number of milliseconds, to milliseconds. */
export function milliseconds(duration: string | number): number {
  if (typeof duration === 'number') return duration;
  const parts = [...duration.matchAll(/(\d+(?:\.\d+)?)(ms|s|m|h)/g)];
  if (parts.length === 0 || parts.map(([part]) => part).join('') !== duration) {
    throw new InvalidOptions(
      `${JSON.stringify(duration)} is not a duration. Use a value such as 500ms, 30s, or 1m30s.`,
    );
  }
  return parts.reduce((sum, [, amount, unit = '']) => sum + Number(amount) * (unitMs[unit] ?? 0), 0);
}
