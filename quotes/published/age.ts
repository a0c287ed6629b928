/** Tells whether anybody still keeps a published site current. */
import { isYearOver } from '../rules/rating/source.ts';
import type { PublishedMarkets } from './markets.ts';

export interface Age {
  /** The day of the last check, as yyyy-MM-dd, if that was too long ago. */
  readonly uncheckedSince: string | undefined;
  /** The latest plan year, if it is over. */
  readonly endedYear: number | undefined;
}

const maxUncheckedMs = 60 * 24 * 3_600_000;

export async function readAge(markets: PublishedMarkets, now: Date): Promise<Age> {
  const { manifest, contents } = markets.folder;
  const day = manifest.checked ?? manifest.date;
  const isOld = now.getTime() - Date.parse(day) >= maxUncheckedMs;
  // The examples have no source to check.
  const isUnchecked = isOld && (manifest.checked !== undefined || (await markets.hasRealPlans()));
  const years = contents.markets.filter(({ planCount }) => planCount > 0).map(({ planYear }) => planYear);
  const latest = years.length === 0 ? undefined : Math.max(...years);
  return {
    uncheckedSince: isUnchecked ? day : undefined,
    endedYear: latest !== undefined && isYearOver(latest, now) ? latest : undefined,
  };
}
