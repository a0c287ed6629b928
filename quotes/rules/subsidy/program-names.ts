/** The names of the public programs, for the terminal and the page, which has them in its catalogs. */
import type { Program } from '../../../src/plan/types.ts';

/** Within a sentence. */
export const programNames = {
  medicaid: 'Medicaid',
  'medicaid-or-chip': 'Medicaid or CHIP',
  medicare: 'Medicare',
  'state-program': 'a state health program',
} as const satisfies Record<Exclude<Program, 'none'>, string>;

/** By themselves. */
export const programLabels = { ...programNames, 'state-program': 'State program' } as const;
