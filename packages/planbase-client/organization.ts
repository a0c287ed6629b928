/** An ID is unique only within its organization, so a token that sees all organizations can meet it several times. */

/** Returns the header with which the API answers as for a member of the organization; none without an organization. */
export const toOrgHeaders = (org: string | undefined): Record<string, string> =>
  org ? { organization: encodeURIComponent(org) } : {};

/** Returns a text that identifies a plan among those of all organizations, for use in a `Map` or a `Set`. */
export const identifyPlan = (plan: {
  readonly _org?: string | undefined;
  readonly objectId: string;
}): string => JSON.stringify([plan._org, plan.objectId]);
