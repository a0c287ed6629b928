import { readClaims } from '../../claims.ts';
import { readMe, readToken } from '../../session.ts';

let lastAnswer: string | undefined;

/** Returns the organization for new plans. An account without one is asked, if it may write to any. */
export function askOwner(): string | undefined {
  const { org, hasAllOrgs = true } = readMe();
  if (org !== undefined || !hasAllOrgs) return org;
  // With AUTH_ORGS=off, the API ignores an organization that the token names.
  const suggested = lastAnswer ?? readClaims(readToken() ?? '').org;
  lastAnswer = prompt('Which organization is this for?', suggested)?.trim() || undefined;
  return lastAnswer;
}
