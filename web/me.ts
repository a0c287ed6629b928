import { ExplainedError } from '../src/lib/explained-error.ts';
import type { Query } from './address/query.ts';

/** The response of `GET /v1/me`, or as much of it as is known. */
export interface Me {
  readonly subject?: string | undefined;
  readonly name?: string;
  readonly org?: string | undefined;
  readonly whyNoOrg?: string;
  readonly hasAllOrgs?: boolean;
  readonly scopes?: readonly string[] | undefined;
}

/**
 * Returns the organization that will own new plans.
 *
 * @param org the one that the user has named
 */
export function toOwner(me: Me, org = me.org): string {
  if (org !== undefined) return org;
  const advice = me.hasAllOrgs === false ? (me.whyNoOrg ?? '') : 'Try again, and name one.';
  throw new ExplainedError(
    `Your account is not linked to an organization, so new plans would have no owner. ${advice}`.trim(),
  );
}

/** Returns the organization that an address means: the owner of the plans that it opens, or else the chosen one. */
export function chooseOrg(me: Me | undefined, query: Query): string | undefined {
  // The owner also counts for other accounts, so that a link to a foreign plan fails rather than open one of their own.
  const owner = query.has('plan') ? query.get('owner') : null;
  return owner || (me?.hasAllOrgs && query.get('org')) || undefined;
}
