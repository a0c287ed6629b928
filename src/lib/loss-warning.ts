/** The warning about lost writes in `doctor` and the pipeline's status. The web app recognizes it by its beginning. */
import { count } from './count.ts';

const beginning = 'Redis has lost confirmed writes';

/** The count is a minimum, because it lacks writes that Redis lost before they reached the history. */
export const describeLostPlans = (plans: number): string =>
  `${beginning} to at least ${count(plans, 'plan')}.`;

export const lossRemedy =
  'Keep writers out, and run planbase recover to list them. Then add --write to bring them back, or --accept to give them up.';

export const isLossWarning = (warning: string): boolean => warning.startsWith(beginning);
