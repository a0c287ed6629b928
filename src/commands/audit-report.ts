import { fromDocumentId, toId } from '../keys.ts';
import type { RequestedRepairs } from '../maintenance/audit/audit-repair.ts';
import type { AuditProgress } from '../maintenance/audit/compare.ts';
import { type Counts, type Finding, kinds } from '../maintenance/audit/finding.ts';
import { describePlan, type PlanName } from '../store/name-plans.ts';
import { ProgressBar } from './progress-bar.ts';

const maxPrinted = 1_000;

const labels: Readonly<Record<AuditProgress['part'], string>> = {
  plans: 'plans compared',
  documents: 'documents compared',
  orphans: 'orphaned documents checked',
  revisions: 'revisions compared',
};

/** The output of an audit: findings and the summary on standard output, progress on standard error. */
export class AuditReport {
  readonly #json: boolean;
  readonly #max: number;
  readonly #bar = new ProgressBar();
  readonly #beganMs = performance.now();
  #findings = 0;

  constructor({ json, all }: { readonly json: boolean; readonly all: boolean }) {
    this.#json = json;
    this.#max = all ? Number.POSITIVE_INFINITY : maxPrinted;
  }

  progress({ part, done, total }: AuditProgress): void {
    this.#bar.at({ done, total, text: `${labels[part]}  ${done} of ${total}` });
  }

  /** @param name reads the ID and the organization of a plan by its key */
  async finding(finding: Finding, name: (key: string) => Promise<PlanName>): Promise<void> {
    this.#findings++;
    if (this.#findings > this.#max) return;
    const { plan, objectId, routing } = finding;
    const named = { ...finding, ...(await name(plan)), objectId: objectId && toId(fromDocumentId(objectId)) };
    await this.#print(this.#json ? JSON.stringify(named) : toText(named, routing !== plan));
  }

  requested({ plans, revisions, removed, unremovable, remaining }: RequestedRepairs): void {
    const parts = [
      `Plans to repair: ${plans}`,
      ...(revisions > 0 ? [`revisions to store again: ${revisions}`] : []),
      ...(removed > 0 ? [`extra documents removed: ${removed}`] : []),
    ];
    this.#bar.say(`${parts.join(', ')}.`);
    if (unremovable > 0) {
      this.#bar.say(
        `Extra documents that cannot be removed because their versions are higher than every revision: ${unremovable}. A rebuild leaves them out.`,
      );
    }
    if (remaining > 0) this.#bar.say(`Findings left for the next round: ${remaining}.`);
  }

  repairing({ plans, revisions }: RequestedRepairs, wanted: number): void {
    const total = Math.max(plans + revisions, wanted);
    const done = total - wanted;
    this.#bar.at({ done, total, text: `repaired  ${done} of ${total}` });
  }

  stalled(wanted: number): void {
    this.#bar.say(`No repair has finished in the last minute; pending: ${wanted}.`);
    this.#bar.say('Check that the search and history consumers are running.');
  }

  /**
   * @param refused number of plans whose repair has failed
   * @param misplaced a sentence for each index or alias that is in the wrong place
   */
  async summary(
    index: string,
    counts: Counts,
    { refused, misplaced }: { readonly refused: number; readonly misplaced: readonly string[] },
  ): Promise<void> {
    const more = this.#findings - this.#max;
    if (more > 0 && !this.#json) await this.#print(`… and ${more} more. Use --all to print them.`);
    const seconds = ((performance.now() - this.#beganMs) / 1_000).toFixed(1);
    const differing = kinds.filter((kind) => counts.findings[kind] > 0);
    if (this.#json) {
      await this.#print(
        JSON.stringify({
          summary: {
            index,
            ...counts,
            misplaced,
            agrees: differing.length + refused + misplaced.length === 0,
          },
        }),
      );
      return;
    }
    const { plans, pending, failed, documents, revisions } = counts;
    await this.#print(
      `${index}: ${plans} plans, ${documents} documents${revisions > 0 ? `, ${revisions} revisions` : ''}; ` +
        `skipped: ${pending} pending and ${failed} failed plans; ${seconds} s`,
    );
    const wrong = differing.map((kind) => `${counts.findings[kind]} ${kind}`);
    if (refused > 0)
      await this.#print(
        `Plans whose repair failed: ${refused}. GET /v1/plans/{objectId}/indexing shows the reason.`,
      );
    for (const line of misplaced) await this.#print(line);
    if (wrong.length > 0) await this.#print(`Differences: ${wrong.join(', ')}.`);
    else if (refused + misplaced.length === 0) await this.#print('No differences.');
  }

  end(): void {
    this.#bar.end();
  }

  /** Waits until the line is written. */
  async #print(line: string): Promise<void> {
    this.#bar.clear();
    await Bun.write(Bun.stdout, `${line}\n`);
  }
}

function toText(finding: Finding & PlanName, isMisrouted: boolean): string {
  const { kind, objectId, routing, expected, found } = finding;
  const parts = [
    describePlan(finding),
    ...(objectId === undefined ? [] : [`object ${JSON.stringify(objectId)}`]),
    ...(isMisrouted ? [`routed by ${JSON.stringify(routing)}`] : []),
    ...(expected === undefined ? [] : [`expected ${expected}`]),
    ...(found === undefined ? [] : [`found ${found}`]),
  ];
  return `${kind.padEnd(8)}  ${parts.join('  ')}`;
}
