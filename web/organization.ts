/**
 * Organizations can have the same plan IDs. So for an account that sees all of them, such as an operator's, the address
 * says which one is meant, and requests name it in the header `Organization`. Links, Back, and a reload thus keep it.
 */
import { chooseOrg } from './me.ts';
import { readQuery } from './navigation/location.ts';
import { readMe } from './session.ts';

/** Returns the organization in which the page acts; undefined if it shows all that the account may see. */
export const readOrg = (query = readQuery()): string | undefined => chooseOrg(readMe(), query);

/** Returns the organization that links and requests must name for a plan; undefined if the account sees only its own. */
export const nameOrg = (org: string | undefined): string | undefined =>
  readMe().hasAllOrgs ? org : undefined;
