import { ExplainedError } from '../../../../../src/lib/explained-error.ts';
import type { Claims } from '../../../../../web/claims.ts';

/** Returns the organization that will own new plans: the token's or, if it names none, that of a plan that the user sees. */
export async function findOrg(
  claims: Claims,
  listOnePlan: () => Promise<{ readonly items: readonly { readonly _org: string }[] } | undefined>,
): Promise<string> {
  const org = claims.org ?? (await listOnePlan())?.items[0]?._org;
  if (org === undefined)
    throw new ExplainedError(
      'Your account is not linked to an organization, so new plans would have no owner.',
    );
  return org;
}
