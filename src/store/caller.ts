/** Whose plans a request may see and change: those of its organization, or all. */
export interface Caller {
  /** Undefined if the token names no organization. Unless `all` is set, such a caller may see no plans. */
  readonly org: string | undefined;
  readonly all: boolean;
  readonly isAnonymous?: boolean;
  /**
   * Set if organizations are not separated (`AUTH_ORGS=off`). `_org` is then only a label, which does not say which
   * plan an ID means, so a new ID must be unique in the whole store.
   */
  readonly hasOneIdSpace?: boolean;
}

/**
 * Restricts a caller who sees all organizations to the one that a request is known to be about, such as the `_org` of
 * the plan that it writes. Returns the caller unchanged if `org` is undefined, or is only a label.
 */
export function narrowTo(caller: Caller, org: string | undefined): Caller {
  return org !== undefined && goesByOrg(caller) ? { org, all: false } : caller;
}

/** Like `narrowTo`, for a write that creates a plan. Without `_org`, that belongs to the caller's own organization. */
export const narrowToNewPlan = (caller: Caller, org: string | undefined): Caller =>
  narrowTo(caller, org ?? caller.org);

/** Returns whether the `_org` of a written plan says whose plan the caller means. */
export const goesByOrg = ({ all, hasOneIdSpace }: Caller): boolean => all && !hasOneIdSpace;
