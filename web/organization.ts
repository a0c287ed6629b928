/**
 * Organizations can have the same plan IDs. So for an account that sees all of them, such as an operator's, the address
 * says which one is meant, and requests name it in the header `Organization`. Links, Back, and a reload thus keep it.
 */
import { readQuery } from './navigation/location.ts';
import { readMe } from './session.ts';

/**
 * Returns the organization in which the page acts: the owner of the plans that it has opened, or else the chosen one.
 * Undefined if it shows all that the account may see.
 */
export function readOrg(query = readQuery()): string | undefined {
  // The owner also counts for other accounts, so that a link to a foreign plan fails rather than open one of their own.
  const owner = query.has('plan') ? query.get('owner') : null;
  return owner || (readMe().hasAllOrgs && query.get('org')) || undefined;
}

/** Returns the organization that links and requests must name for a plan; undefined if the account sees only its own. */
export const nameOrg = (org: string | undefined): string | undefined =>
  readMe().hasAllOrgs ? org : undefined;
