import type { Declaration } from '../../../../../../insurance/plan-files/declarations.ts';
import { compareMarkets as compare } from '../../../../../../insurance/plan-files/declare.ts';
import { type FilesApi, SinglePlans } from '../../../../../../web/ui/worker/api.ts';

export const compareMarkets = (
  api: FilesApi,
  withdrawals: readonly Declaration[],
  declarations: readonly Declaration[],
) => compare(new SinglePlans(api, ''), withdrawals, declarations);
