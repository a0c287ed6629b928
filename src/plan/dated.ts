/** Figures that stay in force until they are replaced. A new entry changes no answer for an earlier plan year. */

/** By the first plan year in which the figures apply. */
export type Dated<Figures> = Readonly<Record<number, Figures>>;

/** For laws. Returns undefined before the first entry. */
export const findInForce = <Figures>(dated: Dated<Figures>, planYear: number): Figures | undefined =>
  // Integer keys are always in ascending order.
  Object.entries(dated).findLast(([year]) => Number(year) <= planYear)?.[1];

/** For estimates, where the first entry also serves earlier years. */
export function findInForceOrFirst<Figures>(dated: Dated<Figures>, planYear: number): Figures {
  const figures = findInForce(dated, planYear) ?? Object.values(dated)[0];
  if (figures === undefined) throw new RangeError('Dated figures need at least one entry.');
  return figures;
}
