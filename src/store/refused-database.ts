import { hidePasswords } from '../lib/hide-passwords.ts';
import { RefusedError, replyError } from './errors.ts';

/** Redis has refused the database in `REDIS_URL`. */
export class RefusedDatabaseError extends RefusedError {
  /** Names the server, so it is for logs and commands, and not for the API's clients. */
  readonly remedy: string;

  constructor(reply: string, redisUrl: string) {
    super(
      `Redis refuses the database in REDIS_URL (${reply}). Earlier versions of Planbase used database 0 instead, so ` +
        "their store is there. Don't make Redis accept the other database, unless you know that the store is in it.",
    );
    this.remedy = `To open the store in database 0, set REDIS_URL to ${toFirstDatabase(redisUrl)}`;
  }
}

/** Returns the URL of database 0 on the same server, with `***` for the password. */
function toFirstDatabase(redisUrl: string): string {
  const url = new URL(redisUrl);
  url.pathname = '/0';
  // ioredis also takes its options from the query.
  url.searchParams.delete('db');
  if (url.searchParams.has('password')) url.searchParams.set('password', '***');
  return hidePasswords(url.href);
}

/** Returns the error that ends a connection on which `SELECT` has failed; undefined for any other error. */
export function toSelectFailure(
  error: Error & { command?: { name: string } },
  redisUrl: string,
): Error | undefined {
  if (error.name !== replyError || error.command?.name !== 'select') return undefined;
  // Other replies, such as BUSY, say nothing about the database, and the next connection may get it.
  const isRefusal = /^(ERR|NOPERM) /.test(error.message);
  return isRefusal ? new RefusedDatabaseError(error.message, redisUrl) : new Error(error.message);
}
