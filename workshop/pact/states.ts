/** The provider states of HTTP interactions. docs/store/pacts.md describes them. */
import { makePlan, makePlanWithBenefits, makePlanWithRates } from '../../contracts/consumers/plans.ts';
import { toPlanPath } from '../../files/writes/send.ts';
import type { Answer, Api } from '../../local/api.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { writeAndWait } from './organization.ts';

/** The parameters of a state, as the pact has them. */
export type Parameters = Readonly<Record<string, unknown>>;
/** What a request can take from a state with `fromProviderState`. */
export type Values = Readonly<Record<string, unknown>>;
type Prepare = (api: Api, parameters: Parameters) => Promise<Values>;

export const states: ReadonlyMap<string, Prepare> = new Map<string, Prepare>([
  ['no plan exists', async () => ({ key: crypto.randomUUID() })],
  ['a plan exists', create(makePlan)],
  ['a plan is searchable', create(makePlan)],
  ['a plan with benefits is searchable', create(makePlanWithBenefits)],
  ['a plan with rates is searchable', create(makePlanWithRates)],
  ['a plan has changed', createAndChange],
]);

function create(make: typeof makePlan): Prepare {
  return async (api, parameters) => {
    const body = toPlan(make, parameters);
    return toValues(body.objectId, toVersion(await writeAndWait(api, 'POST', '/v1/plans', { body })));
  };
}

async function createAndChange(api: Api, parameters: Parameters): Promise<Values> {
  const body = toPlan(makePlan, parameters);
  const earlier = { ...body, planType: 'outdated' };
  const outdated = toVersion(await writeAndWait(api, 'POST', '/v1/plans', { body: earlier }));
  const headers = { 'if-match': outdated.etag };
  const current = toVersion(await writeAndWait(api, 'PUT', toPlanPath(body.objectId), { body, headers }));
  return toValues(body.objectId, {
    ...current,
    outdatedEtag: outdated.etag,
    outdatedRevision: outdated.revision,
  });
}

function toPlan(make: typeof makePlan, { objectId, plan = {}, ...others }: Parameters) {
  const [unknown] = Object.keys(others);
  if (unknown !== undefined)
    throw new ExplainedError(`It has no parameter ${unknown}. Use objectId and plan.`);
  if (typeof objectId !== 'string') throw new ExplainedError('It needs the parameter objectId, as text.');
  if (typeof plan !== 'object' || Array.isArray(plan))
    throw new ExplainedError('The parameter plan must be an object with properties of a plan.');
  return { ...make(objectId), ...plan, objectId };
}

const toVersion = ({ headers, revision }: Answer) => ({ etag: headers.get('etag') ?? '', revision });

/** Adds a new idempotency key, and each value a second time with the plan's ID, for interactions with several plans. */
function toValues(objectId: string, values: Values): Values {
  const named = Object.entries(values).map(([name, value]) => [`${name}-${objectId}`, value]);
  return { key: crypto.randomUUID(), ...values, ...Object.fromEntries(named) };
}
