import { makeVariants } from '../../checks/variants.fixture.ts';

export const [, rated] = makeVariants();
const { premiums, ...unrated } = rated;
export const plan = unrated;
export const { objectId, _org } = plan;
export const withCopay = (copay, more = {}) => ({
  ...plan,
  benefits: [{ ...plan.benefits[0], copay }],
  ...more,
});

/** @param versions the author of each revision and the plan after it, oldest first */
export function toHistory(...versions) {
  const writes = versions.map(([actor], at) => ({
    objectId,
    _org,
    actor,
    revision: at + 1,
    operation: 'replace',
  }));
  const present = versions.at(-1)[1];
  async function send(_, path) {
    const [, revision, isBase] = /\/revisions\/(\d+)(\/base)?$/.exec(path) ?? [];
    if (revision !== undefined) {
      const found = versions[revision - (isBase ? 2 : 1)];
      return found ? Response.json({ plan: found[1] }) : new Response(null, { status: 204 });
    }
    if (path.startsWith('/v1/revisions')) return Response.json({ items: writes.toReversed() });
    if (path.startsWith('/v1/plans?')) return Response.json({ items: [{ plan: present }] });
    return Response.json(present, { headers: { etag: `"${versions.length}"` } });
  }
  return { send, writes };
}
