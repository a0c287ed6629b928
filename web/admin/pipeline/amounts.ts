const units = [
  [86_400_000, 'd'],
  [3_600_000, 'h'],
  [60_000, 'min'],
  [1_000, 's'],
] as const;

/** Such as `212 ms`, `90 s` or `4 min`: in the largest unit that fits exactly, or at least twice. */
export function toDuration(ms: number): string {
  const [size, unit] = units.find(([each]) => ms === each || ms >= 2 * each) ?? [1, 'ms'];
  return `${toNumber(Math.round(ms / size))} ${unit}`;
}

/** Such as `412 MB` or `1.5 GB`, in the binary units of Redis' settings. */
export function toSize(bytes: number): string {
  const [size, unit] =
    bytes >= 2 ** 30 ? [2 ** 30, 'GB'] : bytes >= 2 ** 20 ? [2 ** 20, 'MB'] : [1_024, 'KB'];
  const amount = bytes / size;
  return `${amount.toLocaleString('en-US', { maximumFractionDigits: amount < 10 ? 1 : 0 })} ${unit}`;
}

export const toNumber = (number: number): string => number.toLocaleString('en-US');

export const toClock = (at: string): string => new Date(at).toLocaleTimeString([], { timeStyle: 'medium' });
