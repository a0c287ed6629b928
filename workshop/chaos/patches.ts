import type { Plan } from '../../src/plan/types.ts';
import { listServices, makeService } from './plans.ts';

/** A body for `patchPlan`. */
export interface Patch {
  readonly type: string;
  readonly body: unknown;
}

type MakePatch = (from: Plan, to: Plan) => unknown;

/** Merges objects by their ids. This can add services, but not remove any. */
const mergeById: MakePatch = (from, to) => {
  const before = listServices(from);
  const added = listServices(to).filter((service) => !before.includes(service));
  return {
    planType: to.planType,
    ...(added.length > 0 && { linkedPlanServices: added.map((name) => makeService(name, to._org)) }),
  };
};

/** RFC 7396: replaces a list as a whole. */
const mergePatch: MakePatch = (_from, to) => ({
  planType: to.planType,
  linkedPlanServices: to.linkedPlanServices,
});

/** RFC 6902: removes services from last to first, so that the indices of the others stay valid. */
const jsonPatch: MakePatch = (from, to) => {
  const before = listServices(from);
  const after = listServices(to);
  const removed = before.flatMap((service, i) => (after.includes(service) ? [] : [i])).toReversed();
  const added = after.filter((service) => !before.includes(service));
  return [
    { op: 'test', path: '/objectId', value: from.objectId },
    { op: 'replace', path: '/planType', value: to.planType },
    ...removed.map((i) => ({ op: 'remove', path: `/linkedPlanServices/${i}` })),
    ...added.map((service) => ({
      op: 'add',
      path: '/linkedPlanServices/-',
      value: makeService(service, to._org),
    })),
  ];
};

/**
 * Returns the patches that turn `from` into `to`, one for each media type that can express it. Services in both plans
 * must be in the same order, and new services at the end.
 */
export function makePatches(from: Plan, to: Plan): Patch[] {
  const grows = listServices(from).every((service) => listServices(to).includes(service));
  return [
    ...(grows ? [{ type: 'application/json', body: mergeById(from, to) }] : []),
    { type: 'application/merge-patch+json', body: mergePatch(from, to) },
    { type: 'application/json-patch+json', body: jsonPatch(from, to) },
  ];
}
