import { MatchersV3, PactV4 } from '@pact-foundation/pact';

const { fromProviderState, regex } = MatchersV3;

const folder = process.env['PACT_FOLDER'];
if (!folder)
  throw new Error('PACT_FOLDER is not set: `npm run pacts` writes the pacts into contracts/pacts.');
const dir = folder;

/** A value from the provider state. The test of the consumer uses `example`. */
export function fromState(name: string, example: string | number) {
  return fromProviderState(`$\{${name}}`, example);
}

export function makePact(consumer: string): PactV4 {
  return new PactV4({ consumer, provider: 'planbase', dir, logLevel: 'error' });
}

/** Any bearer token. The verification replaces it with a real one. */
export const anyToken = regex('^Bearer .+$', 'Bearer token');

/** Any entity tag that the contract allows. */
export const anyEntityTag = regex('^"[^"]{1,62}"$', '"1"');

/** The current entity tag of the plan in the provider state. */
export const currentEntityTag = fromState('etag', '"1"');

/** An earlier entity tag of the plan. */
export const outdatedEntityTag = fromState('outdatedEtag', '"1"');
