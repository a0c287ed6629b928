import { makePlan, makePlanWithBenefits, makePlanWithRates } from '../../contracts/consumers/plans.ts';
import { call, untilSearchable } from '../support/planbase.ts';

/** Prepares a plan through the API. Returns the values for `fromProviderState`. */
type Prepare = (objectId: string) => Promise<Record<string, string>>;

const toPath = (objectId: string) => `/v1/plans/${objectId}`;
const remove = (objectId: string) => call('DELETE', toPath(objectId), { headers: { 'if-match': '*' } });

async function create(objectId: string, make = makePlan) {
  await remove(objectId);
  const created = await call('POST', '/v1/plans', { body: make(objectId) });
  if (created.status !== 201) throw new Error(`POST returned ${created.status}: ${await created.text()}`);
  return { etag: created.headers.get('etag') ?? '' };
}

async function createSearchable(objectId: string, make = makePlan) {
  const values = await create(objectId, make);
  await untilSearchable(objectId);
  return values;
}

const states: Readonly<Record<string, Prepare>> = {
  'a plan exists': (objectId) => create(objectId),
  'a plan is searchable': (objectId) => createSearchable(objectId),
  'a plan with benefits is searchable': (objectId) => createSearchable(objectId, makePlanWithBenefits),
  'a plan with rates is searchable': (objectId) => createSearchable(objectId, makePlanWithRates),
  async 'a plan has changed'(objectId) {
    const { etag: outdatedEtag } = await create(objectId);
    const body = { ...makePlan(objectId), planType: 'outOfNetwork' };
    const changed = await call('PUT', toPath(objectId), { body, headers: { 'if-match': outdatedEtag } });
    return { outdatedEtag, etag: changed.headers.get('etag') ?? '' };
  },
  async 'no plan exists'(objectId) {
    await remove(objectId);
    return { key: crypto.randomUUID() };
  },
};

/** The provider states of the pacts. All have the parameter `objectId`. */
export const stateHandlers = Object.fromEntries(
  Object.entries(states).map(([state, prepare]) => [
    state,
    (parameters?: unknown) => prepare((parameters as { objectId: string }).objectId),
  ]),
);
