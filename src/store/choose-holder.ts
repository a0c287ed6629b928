/**
 * An ID is unique only in its organization, so to a caller who sees all organizations, it may not name one plan. The
 * organization that is meant, the *holder*, is the first of these that applies:
 *
 * 1. The one in the header `Organization`. The caller then sees no other (`toCaller`), so nothing is left to choose.
 * 2. The `_org` of a whole plan that is written.
 * 3. The caller's own, if it has the ID.
 * 4. The only one that has the ID. If several have it, the request is refused.
 *
 * Where `_org` is only a label (`hasOneIdSpace`), the second and the third do not apply.
 */
import { Failure } from '../lib/failure.ts';
import { type Caller, goesByOrg } from './caller.ts';

/** The most organizations that the problem `ambiguous-id` lists. */
export const maxListedHolders = 20;

/**
 * Returns the holder that a write states, if any. A patch states none: its result has the `_org` of the stored plan,
 * unless the patch tries to move the plan, which must be refused.
 */
export function toStatedHolder(
  caller: Caller,
  operation: string,
  org: string | undefined,
): string | undefined {
  return goesByOrg(caller) && (operation === 'create' || operation === 'replace') ? org : undefined;
}

/**
 * Returns the holder for a request that states none; undefined if no organization has the ID.
 *
 * @param holders the organizations that have the ID, in any order and perhaps repeated
 * @throws {Failure} `ambiguous-id` if the choice would be a guess
 */
export function chooseHolder({ org, hasOneIdSpace }: Caller, holders: readonly string[]): string | undefined {
  if (org !== undefined && !hasOneIdSpace && holders.includes(org)) return org;
  const orgs = [...new Set(holders)].sort();
  if (orgs.length <= 1) return orgs[0];
  throw new Failure(
    'ambiguous-id',
    `Several organizations have this ID, such as ${orgs[0]} and ${orgs[1]}. Name one in the header Organization.`,
    { members: { orgs: orgs.slice(0, maxListedHolders) } },
  );
}
