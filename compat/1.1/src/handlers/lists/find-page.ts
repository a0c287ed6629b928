import type { Person } from '../../../../../insurance/rules/rating/household.ts';
import * as today from '../../../../../src/handlers/lists/find-page.ts';
import type {
  ListRequest,
  Shopper as TodaysShopper,
} from '../../../../../src/handlers/lists/list-request.ts';
import type { Context } from '../context.ts';
import { insure } from '../insure.ts';

export { isCost, type ListOrder } from '../../../../../src/handlers/lists/list-request.ts';

export interface Shopper extends TodaysShopper {
  readonly people: readonly Person[];
}

interface Request extends ListRequest {
  readonly shopper: Shopper | undefined;
}

export const findPage = (context: Context, request: Request) => today.findPage(insure(context), request);
