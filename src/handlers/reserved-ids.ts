/**
 * Object IDs are unique across all organizations. Imports generate predictable IDs, such as `ORG:ID:YEAR`, which
 * another organization could take first. So those IDs are reserved for ORG if they begin with a domain name or contain
 * a federal (HIOS) plan ID. With the setting `REQUIRE_ORG_PREFIX`, every new ID must begin with its organization.
 *
 * A refusal depends only on the request and the caller's own plan, so it reveals nothing about what other organizations
 * store.
 */
import { tree } from '../es/generated/tree.ts';
import { listIds, listNodes } from '../plan/document/tree.ts';
import { isPartOfImported, isReservedForOthers } from '../plan/id.ts';
import { problem } from '../routes/answer.ts';
import type { Caller } from '../store/commit.ts';
import type { Store } from '../store/connection.ts';
import { readPlan } from '../store/reads.ts';
import type { PlanDocument } from './plan-document.ts';

type Written = Pick<PlanDocument, 'org' | 'objects' | 'body'>;

const maxListed = 100;

/** Lists the IDs that the caller may not take. Skips another organization's plan, which the commit refuses anyway. */
function listReserved(caller: Caller, { org, objects }: Written): string[] {
  if (!caller.all && caller.org !== org) return [];
  // An organization `a:b` gets no IDs, because they would also begin with the prefix of the organization `a`.
  if (caller.needsOrgPrefix) return objects.filter((id) => org.includes(':') || !id.startsWith(`${org}:`));
  return caller.all ? [] : objects.filter((id) => isReservedForOthers(org, id));
}

function explain({ needsOrgPrefix }: Caller, org: string): string {
  const advice = `Begin the IDs in \`errors\` with ${JSON.stringify(`${org}:`)}`;
  if (!needsOrgPrefix)
    return (
      'An objectId of the form ORG:ID:YEAR or ORG:ID:YEAR:CODE that begins with a domain name or contains a HIOS plan ID ' +
      `is reserved for the organization ORG, whether or not it is in use. ${advice}, or give them another form.`
    );
  return org.includes(':')
    ? 'This server takes no new objectId from an organization with a colon in its name. Ask the operator for another name, or to turn off REQUIRE_ORG_PREFIX.'
    : `This server requires every new objectId to begin with its organization. ${advice}.`;
}

/**
 * Returns the problem if a write would take reserved IDs. A stored plan keeps the IDs that it has. Unless a prefix is
 * required, an imported plan may also add IDs of the form `PLAN_ID:CODE`.
 *
 * @param stored the caller's plan that is changed; undefined if there is none
 */
export function refuseReservedIds(
  caller: Caller,
  document: Written,
  stored: { readonly plan: string; readonly body: string } | undefined,
) {
  let reserved = listReserved(caller, document);
  if (reserved.length > 0 && stored !== undefined) {
    const held = new Set(listIds(tree, JSON.parse(stored.body)));
    reserved = reserved.filter(
      (id) => !held.has(id) && (caller.needsOrgPrefix || !isPartOfImported(stored.plan, id)),
    );
  }
  if (reserved.length === 0) return undefined;
  const listed = new Set(reserved.slice(0, maxListed));
  return problem('object-owned', {
    detail: explain(caller, document.org),
    errors: listNodes(tree, JSON.parse(document.body))
      .filter(({ id }) => listed.has(id))
      .map(({ pointer }) => ({
        pointer: `${pointer}/objectId`,
        detail: caller.needsOrgPrefix
          ? "lacks the organization's prefix"
          : 'is reserved for another organization',
      })),
  });
}

/** Like `refuseReservedIds`, but reads the stored plan if that matters. Throws `Failure('unavailable')`. */
export async function checkReservedIds(store: Store, caller: Caller, plan: string, document: Written) {
  if (listReserved(caller, document).length === 0) return undefined;
  return refuseReservedIds(caller, document, await readPlan(store, caller, plan));
}
