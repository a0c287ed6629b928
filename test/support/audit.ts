import type { Counts } from '../../src/maintenance/audit/finding.ts';
import { type Audited, runAudit } from '../../workshop/chaos/audit.ts';
import { names } from './names.ts';
import { until } from './until.ts';

export type { Audited };

const ofInstance = { url: process.env['REDIS_URL'] ?? '', names };

/** @param target the store and the names; by default those of the instance */
export function audit(options: Parameters<typeof runAudit>[2] = {}, target = ofInstance): Promise<Audited> {
  const nodes = (process.env['ELASTICSEARCH_URLS'] ?? '').split(',');
  return runAudit(target.url, nodes, { ...options, names: target.names });
}

/**
 * Audits while nothing is written. Throws if there are findings, or pending or failed plans, which an audit skips.
 *
 * A plan can become pending once more after everything was at rest, because a slow consumer that has indexed an outdated
 * revision asks for its repair. So an audit that finds nothing, but skips pending plans, is repeated.
 */
export async function expectAuditClean(target = ofInstance): Promise<Counts> {
  let audited = await audit({}, target);
  await until('an audit skips no pending plan', 0, async () => {
    if (audited.findings.length > 0 || audited.counts.pending === 0) return true;
    audited = await audit({}, target);
    return false;
  });
  const { counts, findings } = audited;
  const wrong = findings.slice(0, 20).map((finding) => JSON.stringify(finding));
  if (findings.length > wrong.length) wrong.push(`and ${findings.length - wrong.length} more`);
  if (counts.failed > 0) wrong.push(`${counts.failed} plans have failed`);
  if (wrong.length > 0) throw new Error(`the audit found:\n${wrong.join('\n')}`);
  return counts;
}
