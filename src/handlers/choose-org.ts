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
