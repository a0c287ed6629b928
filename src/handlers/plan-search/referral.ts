/** `POST /v1/search` gets no new features. So where it refuses a search that the other route answers, it says so. */
import { isObject, type Json } from '../../lib/json/value.ts';
import { type Check, checkSearchRequest, type Fault } from '../../routes/generated/validators.js';
import { addRemedies, planRoute } from '../search/remedies.ts';
import { compilePlanSearch } from './request.ts';

/** The search is never sent, and whether it is valid does not depend on its caller. */
const nobody = { all: false, org: undefined };

/** Like `addRemedies`, but the first fault also names the other route, if that takes the same body. */
export function addRemediesAndReferral(
  faults: readonly Fault[],
  body: unknown,
  check: Check,
): readonly Fault[] {
  if (check !== checkSearchRequest) return faults;
  const explained = addRemedies(faults, body, check);
  const [first, ...others] = explained;
  // Every body that is checked has been parsed from JSON.
  if (first === undefined || first.detail.includes(planRoute) || !isPlanSearch(body as Json))
    return explained;
  return [{ ...first, detail: `${first.detail} (${planRoute} answers this search as it is)` }, ...others];
}

const isPlanSearch = (body: Json) =>
  isObject(body) && !('faults' in compilePlanSearch(nobody, body, { hasTypedKeys: false, timeoutMs: 0 }));
