import { appendFileSync, rmSync } from 'node:fs';
import type { Finding } from '../../files/checks/finding.ts';
import { toLabel } from '../../files/plans/decision.ts';
import { count } from '../../src/lib/count.ts';
import { toReason } from '../../src/lib/error-reason.ts';
import { toPrintable } from '../../src/lib/printable.ts';
import { withoutVariant } from '../../src/plan/id.ts';
import { findKind } from '../../src/plan/kind.ts';
import type { Plan } from '../../src/plan/types.ts';
import { findMaxPrinted } from './max-printed.ts';
import { placeReport } from './report-path.ts';

const maxPlans = findMaxPrinted(20);
const maxFindingsOfPlan = findMaxPrinted(5);
/** The number of characters to buffer before writing to the file. */
const maxUnwritten = 500_000;

/**
 * Reports illegal and unusual values by plan. The screen shows a limited number of plans, those with illegal values
 * first. If any finding is left off the screen, all findings are written to a file.
 */
export class FindingList {
  #path: string;
  /** The lines of the plans to show, by their worst finding. */
  readonly #shown: Record<Finding['severity'], string[][]> = { illegal: [], unusual: [] };
  readonly #counts = { illegal: 0, unusual: 0 };
  #isCut = false;
  /** Buffered lines for the file, which is only written if the findings do not fit on the screen. */
  #unwritten = '';
  #failure: string | undefined;

  constructor(path: string) {
    this.#path = path;
    this.#change(() => {
      this.#path = placeReport(path);
      rmSync(this.#path, { force: true });
    });
  }

  /** @param findings the illegal ones first */
  add(variants: readonly Plan[], findings: readonly Finding[]): void {
    const plan = variants.find((each) => findKind(each).variant === '01') ?? variants[0];
    const severity = findings[0]?.severity;
    if (plan === undefined || severity === undefined) return;
    const id = variants.length > 1 ? withoutVariant(plan.objectId) : plan.objectId;
    this.#counts[severity]++;
    if (this.#shown[severity].length < maxPlans) {
      const lines = findings
        .slice(0, maxFindingsOfPlan)
        .map((each) => `  ${describeFinding(each, variants)}`);
      const more = findings.length - lines.length;
      this.#shown[severity].push([
        `${toLabel(id, plan)}:`,
        ...lines,
        ...(more > 0 ? [`  And ${more} more.`] : []),
      ]);
    }
    this.#isCut ||=
      findings.length > maxFindingsOfPlan || this.#counts.illegal + this.#counts.unusual > maxPlans;
    this.#unwritten += `${JSON.stringify({ plan: id, planName: plan.planName, findings })}\n`;
    if (this.#unwritten.length > maxUnwritten) this.#write();
  }

  /** Completes the file, and returns the lines for the screen. */
  end(): string[] {
    this.#write();
    const { illegal, unusual } = this.#counts;
    if (illegal + unusual === 0) return [];
    const plans = [...this.#shown.illegal, ...this.#shown.unusual].slice(0, maxPlans);
    const summary = `Checks: ${count(illegal, 'plan')} against the law, and ${count(unusual, 'plan')} only unusual. These are warnings.`;
    const rest =
      this.#failure === undefined
        ? `For all findings, see ${this.#path}.`
        : `The full list could not be written: ${this.#failure}`;
    return [...plans.flat(), this.#isCut ? `${summary} ${rest}` : summary].map(toPrintable);
  }

  #write(): void {
    if (!this.#isCut) return;
    this.#change(() => appendFileSync(this.#path, this.#unwritten));
    this.#unwritten = '';
  }

  /** Runs a file operation and records its error. Findings are only warnings, so they must not fail the command. */
  #change(changeFile: () => void): void {
    try {
      changeFile();
    } catch (error) {
      this.#failure = toReason(error);
    }
  }
}

function describeFinding({ severity, objectIds, text }: Finding, variants: readonly Plan[]): string {
  const names = variants
    .filter(({ objectId }) => objectIds.includes(objectId))
    .flatMap((plan) => findKind(plan).variant ?? [])
    .sort();
  const which = variants.length > 1 ? ` (variant${names.length > 1 ? 's' : ''} ${names.join(', ')})` : '';
  return `${severity === 'illegal' ? 'Against the law' : 'Unusual'}${which}: ${text}`;
}
