import { toReason } from '../../lib/error-reason.ts';
import { RefusedDatabaseError } from '../../store/refused-database.ts';
import type { Finding } from './finding.ts';

/**
 * How the engines refuse a user or a password: Redis with its error codes, RabbitMQ with AMQP's, its management API
 * with a status, and Elasticsearch in the words of `describeDenial`. The libraries wrap some of these errors in others
 * that keep only the message.
 */
const refusedLogin = /\b(WRONGPASS|NOAUTH|ACCESS_REFUSED)\b|API returned 401|rejected the credentials/;

/** Returns whether a server has answered, and refused the user or the password. */
export const isRefusedLogin = (error: unknown): boolean => refusedLogin.test(toReason(error));

/**
 * Turns a check's error into a finding.
 *
 * @param setting the variable or option with the server's address and credentials
 */
export function describeFailedCheck(part: Finding['part'], setting: string, error: unknown): Finding {
  if (error instanceof RefusedDatabaseError) return { part, problem: error.message, fix: error.remedy };
  const reason = toReason(error).replace(/\.$/, '');
  if (!isRefusedLogin(error)) {
    const fix = `Start it, or check ${setting} and that user's permissions.`;
    return { part, problem: `It could not be checked: ${reason}.`, fix };
  }
  return {
    part,
    problem: `It could not be checked, because it is running but refuses the user or password: ${reason}.`,
    fix: `Correct the credentials in ${setting}. See docs/operate/maintain.md#change-a-password`,
  };
}
