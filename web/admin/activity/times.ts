/** Days and times, in the browser's time zone. */

export const toClock = (at: string): string =>
  new Date(at).toLocaleTimeString('en-US', { timeStyle: 'short' });

export function nameDay(at: string): string {
  const day = new Date(at);
  const other = new Date();
  if (day.toDateString() === other.toDateString()) return 'Today';
  other.setDate(other.getDate() - 1);
  if (day.toDateString() === other.toDateString()) return 'Yesterday';
  return day.toLocaleDateString('en-US', { dateStyle: 'full' });
}

/** Says when a later event happened: "at 3:05 PM" if it was on the same day as `since`, or else "on Jan 5, 2027". */
export function toLater(at: string, since: string): string {
  if (new Date(at).toDateString() === new Date(since).toDateString()) return `at ${toClock(at)}`;
  return `on ${new Date(at).toLocaleDateString('en-US', { dateStyle: 'medium' })}`;
}
