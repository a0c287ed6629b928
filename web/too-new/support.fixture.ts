/** Reads MDN's compatibility data for the supported browsers. */
import type { Identifier } from '@mdn/browser-compat-data';
import { oldestBrowsers } from '../browsers.ts';

/** Returns the version since which a browser has a feature, or Infinity. */
export function findFirstVersion(feature: Identifier, browser: string, prefix?: string): number {
  const versions = [feature.__compat?.support[browser === 'ios' ? 'safari_ios' : browser] ?? []]
    .flat()
    .filter((each) => !(each.flags || each.alternative_name) && [undefined, prefix].includes(each.prefix))
    // A partial implementation is listed as removed when it is completed.
    .filter((each) => !each.version_removed || each.partial_implementation)
    .map((each) => Number.parseFloat(String(each.version_added).replace('≤', '')) || Infinity);
  return Math.min(...versions);
}

/** @param prefix one with which the feature is used as well, such as `-webkit-` */
export const isSupported = (feature: Identifier, prefix?: string): boolean =>
  Object.entries(oldestBrowsers).every(
    ([browser, version]) => findFirstVersion(feature, browser, prefix) <= version,
  );

export const isAddedLater = (feature: Identifier): boolean =>
  Object.entries(oldestBrowsers).some(([browser, version]) => {
    const first = findFirstVersion(feature, browser);
    return first > version && first !== Infinity;
  });

export const listMembers = (feature: Identifier) =>
  Object.entries(feature).filter(([key]) => key !== '__compat') as [string, Identifier][];
