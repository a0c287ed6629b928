/** How far an amount moves between two versions of a market. */

/** A change of one amount. Money is in cents, except in a `TermMove`, which has dollars as a plan stores them. */
export interface Move {
  readonly from: number;
  /** Undefined if the amount is removed. */
  readonly to: number | undefined;
  /** The counties in which shoppers see the amount. */
  readonly counties: readonly string[];
  /** Whether the new amount is one that plans commonly have for the service. */
  readonly isOrdinary?: boolean;
}

type Amounts = Pick<Move, 'from' | 'to'>;

const farShare = 0.2;
/** A little under 2, so that rounding hides no amount that was doubled or halved. */
const extremeFactor = 1.99;

export const toShare = ({ from, to = 0 }: Amounts): number => Math.abs(to - from) / from;

const toFactor = ({ from, to }: Amounts): number =>
  to === undefined ? Number.POSITIVE_INFINITY : Math.max(from / to, to / from);

export const isFar = (move: Amounts): boolean => move.to === undefined || toShare(move) > farShare;

export const isExtreme = (move: Amounts & Pick<Move, 'isOrdinary'>): boolean =>
  !move.isOrdinary && toFactor(move) >= extremeFactor;

/** Returns the change with the largest ratio in either direction: a fall to a tenth equals a tenfold rise. */
export function findLargest<Each extends Move>(moves: readonly Each[]): Each | undefined {
  let [largest] = moves;
  for (const move of moves) if (largest && toFactor(move) > toFactor(largest)) largest = move;
  return largest;
}
