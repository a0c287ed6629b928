import type { Principal } from '../auth/principal.ts';
import { Failure } from '../lib/failure.ts';
import { foreignOrg } from '../lib/foreign-org.ts';
import { mayRead } from '../store/reads.ts';
import { type Context, toCaller } from './context.ts';

/** Returns the organization that a request names, or else the caller's own. */
export function chooseOrg(context: Context, principal: Principal, named: string | undefined): string {
  const caller = toCaller(context, principal);
  const org = named ?? caller.org;
  if (org === undefined)
    throw new Failure('malformed-parameter', 'The token names no organization. Add org.');
  if (!mayRead(caller, org)) throw foreignOrg();
  return org;
}

/**
 * Returns the organization of a list with a county, if the caller sees them all and names none. Rate cards are kept by
 * ID, so such a list is about one organization, like a quote. Returns undefined if IDs are unique in the whole store.
 */
export function chooseCountyOrg(context: Context, principal: Principal): string | undefined {
  if (context.hasOrgs) return chooseOrg(context, principal, undefined);
  if (!context.store.cache?.mayHaveQualifiedKeys) return undefined;
  throw new Failure(
    'malformed-parameter',
    'Some IDs belong to several organizations. Add org to a list with a county.',
  );
}
