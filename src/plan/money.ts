/** Rules calculate in whole cents, so that no result depends on the order of floating-point operations. */

export const toCents = (dollars: number): number => Math.round(dollars * 100);

export const fromCents = (cents: number): number => cents / 100;

/** In floating point, an exact half cent can come out a hair below the half. */
const tolerance = 1e-6;

/** Returns a share of an amount, such as 0.9631 of a premium, to the nearest cent. */
export const takeShare = (cents: number, share: number): number => Math.round(cents * share + tolerance);

/** For estimates, so that they do not look exact. */
export const roundToTen = (dollars: number): number => 10 * Math.round(dollars / 10);
