/** `POST /v1/search` gets no new features. So if it refuses a search that `/v1/elastic` accepts, the error says so. */
import { isObject, type Json } from '../../lib/json/value.ts';
import { type Check, checkSearchRequest, type Fault } from '../../routes/generated/validators.js';
import { addRemedies, planRoute } from '../compiler/remedies.ts';
import { compilePlanSearch } from './request.ts';

/** A placeholder caller. The search is never sent, and its validity does not depend on the caller. */
const nobody = { all: false, org: undefined };

/** Like `addRemedies`, but the first fault also names `/v1/elastic`, if that accepts the same body. */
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
