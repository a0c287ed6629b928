import { Failure } from '../lib/failure.ts';

const retryAfterS = 5;

/** Returns the error for a caller that has reached its limit. */
export function tooMany(
  what: string,
  max: number,
  isAnonymous = false,
  remedy = 'Wait for one to finish, or retry later.',
): Failure {
  const who = isAnonymous ? 'address' : 'organization';
  const detail = `Your ${who} has reached its limit of ${max} open ${what}. ${remedy}`;
  return new Failure('too-many-requests', detail, { retryAfterS });
}

/** Returns the error for when the limit shared by all callers is reached. */
export function tooManyInTotal(what: string): Failure {
  const detail = `The server has reached its limit of ${what}. Retry later.`;
  return new Failure('unavailable', detail, { retryAfterS });
}
