import { hasCode } from '../../lib/fault-code.ts';
import type { ProblemDocument } from '../../routes/generated/problems.ts';
import type { components } from '../../routes/generated/types.ts';

const maxFaults = 5;

/**
 * Returns a problem as Elasticsearch's `error`. Clients show only its reason, so that text includes the faults with
 * their pointers.
 */
export function toElasticError(problem: ProblemDocument): components['schemas']['ElasticError'] {
  const { type, title, detail = title, errors = [] } = problem;
  const code = type.slice(type.lastIndexOf(':') + 1);
  const reasons = errors.slice(0, maxFaults).map((fault) => `${fault.pointer || 'The body'} ${fault.detail}`);
  if (errors.length > maxFaults) reasons.push(`and ${errors.length - maxFaults} more`);
  // Elasticsearch also takes most search options as query parameters, so tell its users where they belong here.
  if (errors.some((fault) => hasCode(fault, 'unknown-parameter')))
    reasons.push('write the query and its options in the body of a POST');
  const cause = { type: code, reason: reasons.join(' | ') || detail };
  return { ...cause, root_cause: [cause] };
}
