import type { Counts } from '../../src/maintenance/audit/finding.ts';
import { type Audited, runAudit } from '../../workshop/chaos/audit.ts';
import { names } from './names.ts';

export type { Audited };

const ofInstance = { url: process.env['REDIS_URL'] ?? '', names };

/** @param target the store and the names; by default those of the instance */
export function audit(options: Parameters<typeof runAudit>[2] = {}, target = ofInstance): Promise<Audited> {
  const nodes = (process.env['ELASTICSEARCH_URLS'] ?? '').split(',');
  return runAudit(target.url, nodes, { ...options, names: target.names });
}

/** Audits while nothing is written. Throws if there are findings, or pending or failed plans, which an audit skips. */
export async function expectAuditClean(target = ofInstance): Promise<Counts> {
  const { counts, findings } = await audit({}, target);
  const wrong = findings.slice(0, 20).map((finding) => JSON.stringify(finding));
  if (findings.length > wrong.length) wrong.push(`and ${findings.length - wrong.length} more`);
  if (counts.pending > 0) wrong.push(`${counts.pending} plans are pending`);
  if (counts.failed > 0) wrong.push(`${counts.failed} plans have failed`);
  if (wrong.length > 0) throw new Error(`the audit found:\n${wrong.join('\n')}`);
  return counts;
}
