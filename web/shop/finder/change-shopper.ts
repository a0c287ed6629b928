import type { Changes } from '../../address/query.ts';
import { readShopper, type Shopper, writeAnswers } from '../../address/shopper.ts';
import { navigate, readQuery, toHref } from '../../navigation/location.ts';

/** Applies a changed shopper, and goes back to the first page of plans. */
export const changeShopper = (shopper: Shopper, changes: Changes = {}): void =>
  navigate(toHref({ ...changes, ...writeAnswers(readShopper(readQuery()), shopper), page: '' }));
