import fixture from '../../../examples/plan.json' with { type: 'json' };

/** Returns a plan whose objects have ids that begin with its own. */
export function plan(
  objectId: string,
  {
    org = 'example.com',
    services = [1, 2],
    moved = '',
  }: { org?: string; services?: number[]; moved?: string } = {},
) {
  const [service] = fixture.linkedPlanServices;
  const names = [...services.map((number) => `${objectId}-service-${number}`), ...(moved && [moved])];
  const own = (node: object, id: string) => ({ ...node, _org: org, objectId: id });
  return {
    ...own(fixture, objectId),
    _org: org,
    objectId,
    planCostShares: own(fixture.planCostShares, `${objectId}-cost`),
    linkedPlanServices: names.map((name) => ({
      ...own({ objectType: 'planservice' }, name),
      linkedService: own({ ...service?.linkedService, name: `Service ${name}` }, `${name}-linked`),
      planserviceCostShares: own({ ...service?.planserviceCostShares }, `${name}-cost`),
    })),
  };
}
