import { readClaims } from '../../claims.ts';
import { readOrg } from '../../organization.ts';
import { readMe, readToken } from '../../session.ts';

let lastAnswer: string | undefined;

/**
 * Returns the organization for new plans: the chosen one, or the account's. Without either, the user is asked, if the
 * account may write to any.
 */
export function askOwner(): string | undefined {
  const { org: own, hasAllOrgs = true } = readMe();
  const org = readOrg() ?? own;
  if (org !== undefined || !hasAllOrgs) return org;
  // With AUTH_ORGS=off, the API ignores an organization that the token names.
  const suggested = lastAnswer ?? readClaims(readToken() ?? '').org;
  lastAnswer = prompt('Which organization is this for?', suggested)?.trim() || undefined;
  return lastAnswer;
}
