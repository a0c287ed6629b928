import type { Benefit } from './types.ts';

export const hasPrice = ({ covered, copay, coinsurance }: Benefit): boolean =>
  covered && (copay ?? coinsurance) !== undefined;
