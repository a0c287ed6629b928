import type { Changes } from '../../address/query.ts';
import { type Shopper, writeShopper } from '../../address/shopper.ts';
import { navigate, toHref } from '../../navigation/location.ts';

/** Applies a changed shopper, and goes back to the first page of plans. */
export const changeShopper = (shopper: Shopper, changes: Changes = {}): void =>
  navigate(toHref({ ...changes, ...writeShopper(shopper), page: '' }));
