/** Whether a renewing household has to switch plans. */
import type { Renewal } from '../../../src/plan/types.ts';

/** Whether no plan follows, so that the household must choose one. */
export const mustChoose = ({ status, hasInsurerLeft = false }: Renewal): boolean =>
  status === 'ended' || status === 'not-offered' || (hasInsurerLeft && status === 'not-stored');

/** A plan whose insurer leaves is lost even if the Marketplace has picked another. */
export const losesPlan = (renewal: Renewal | undefined): boolean =>
  renewal !== undefined && (renewal.hasInsurerLeft === true || mustChoose(renewal));
