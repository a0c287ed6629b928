import { isUtf8 } from 'node:buffer';
import { appendFileSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs';
import { explainRefusal, type FileLine } from '../../files/text/file-line.ts';
import { groupBy } from '../../src/lib/group-by.ts';
import { listVariantIds } from '../../src/plan/id.ts';
import { type FailedLine, objectOwned } from './exchange.ts';
import { findMaxPrinted } from './max-printed.ts';
import { parsePlan } from './read-plans.ts';
import { placeReport } from './report-path.ts';
import type { Answer, ImportLine } from './sender.ts';

const maxReasons = findMaxPrinted(3);
const maxReadBytes = 64 * 1_048_576;

/** Writes failed lines to a file, each with its problem. Creates the file only if a line fails. */
export class Failures {
  readonly path: string;
  bytes: number;
  #reasons: string[] = [];
  #hasOtherEncoding = false;
  readonly #isTable: boolean;
  /** The position of each failed plan in the input file, by its number. `replace` needs it to rebuild the messages. */
  readonly #places = new Map<number, Omit<FileLine, 'end'>>();

  /**
   * @param bytes size of the part to keep when an import resumes; the rest will be written again
   * @param isTable whether the lines are plans of a table, so that messages must name the plan instead of a line
   */
  constructor(path: string, bytes: number, isTable = false) {
    this.path = placeReport(path);
    this.#isTable = isTable;
    // The user may have moved the file away meanwhile.
    this.bytes = Math.min(bytes, statSync(this.path, { throwIfNoEntry: false })?.size ?? 0);
    if (this.bytes === 0) rmSync(this.path, { force: true });
    else truncateSync(this.path, this.bytes);
  }

  /** Why the first lines failed. */
  get reasons(): readonly string[] {
    const remedy =
      "For the lines that are not in UTF-8, you can also name the file's encoding, as in --encoding windows-1252.";
    return this.#hasOtherEncoding ? [...this.#reasons, remedy] : this.#reasons;
  }

  /** @param number line number in the whole file */
  add(number: number, { bytes: sent, written: bytes = sent, origin }: ImportLine, answer: Answer): void {
    if (origin !== undefined && this.bytes <= maxReadBytes)
      this.#places.set(number, { number, bytes, origin });
    if (bytes !== undefined && !isUtf8(bytes)) this.#hasOtherEncoding = true;
    const isRetried = answer.problem?.type === objectOwned && sent !== bytes;
    this.#write(number, decode(bytes), answer, isRetried ? decode(sent) : undefined);
  }

  #write(number: number, text: string | undefined, { status, problem }: Answer, sent?: string): void {
    if (this.#reasons.length < maxReasons)
      this.#reasons.push(
        this.#isTable && text !== undefined
          ? explainPlan(text, problem)
          : explainRefusal(this.#places.get(number) ?? { number, bytes: undefined }, explain(problem)),
      );
    const entry = Buffer.from(`${JSON.stringify({ line: number, status, problem, text, sent })}\n`);
    appendFileSync(this.path, entry);
    this.bytes += entry.length;
  }

  /** Reads all failed lines, unless they are too many to be held in memory. */
  read(): readonly FailedLine[] {
    if (this.bytes === 0 || this.bytes > maxReadBytes) return [];
    // The cast is safe, because only this class writes the file.
    return readFileSync(this.path, 'utf8')
      .split('\n')
      .flatMap((line) => (line === '' ? [] : [JSON.parse(line) as FailedLine]));
  }

  /**
   * Returns the failed lines that may be resent one by one. A table changes a plan's variants (its versions with
   * different cost sharing) together. So if several variants of one plan have failed, they are left out.
   */
  listSeparate(failed: readonly FailedLine[]): readonly FailedLine[] {
    if (!this.#isTable) return failed;
    const plans = groupBy(failed, ({ text }) => text && listVariantIds(readId(text)).join());
    return [...plans.values()].filter(({ length }) => length === 1).flat();
  }

  /**
   * Returns the IDs of a table's failed plans, including those that failed before an interruption. Returns `unknown` if
   * fewer than `failed` IDs can be read from the file.
   */
  listPlans(failed: number): string[] | 'unknown' {
    const objectIds = this.read().flatMap(({ text }) => (text === undefined ? [] : readId(text)));
    return objectIds.length < failed ? 'unknown' : objectIds;
  }

  /** Replaces all failed lines. */
  replace(lines: readonly FailedLine[]): void {
    this.bytes = 0;
    this.#reasons = [];
    rmSync(this.path, { force: true });
    for (const { line, text, ...answer } of lines) this.#write(line, text, answer);
  }
}

const decode = (bytes: Uint8Array | undefined) => bytes && new TextDecoder().decode(bytes);

const readId = (line: string): string =>
  (JSON.parse(line) as { readonly delete?: string }).delete ?? parsePlan(line).plan.objectId;

/** Says why a plan of a table was refused. */
function explainPlan(line: string, problem: Answer['problem'] = {}): string {
  const { delete: deleted } = JSON.parse(line) as { readonly delete?: string };
  if (deleted !== undefined) return `${deleted} was not withdrawn: ${explain(problem)}`;
  const { plan } = parsePlan(line);
  const [{ pointer, detail } = {}] = problem.errors ?? [];
  const [, index] = /^\/benefits\/(\d+)/.exec(pointer ?? '') ?? [];
  const place = index === undefined ? '' : `${plan.benefits?.[Number(index)]?.name}, `;
  const reason = pointer === undefined ? explain(problem) : `${place}${pointer.split('/').at(-1)} ${detail}.`;
  return `${plan.planName ?? 'Plan'} (${plan.objectId}): ${reason}`;
}

export const ambiguousId = 'Several organizations have a plan with this ID. Choose one with --org.';

/** Says in one line why a plan was refused. */
export function explain({
  type,
  title = 'no reason was given',
  detail = title,
  errors = [],
}: Answer['problem'] = {}): string {
  if (type === 'urn:planbase:problem:already-exists')
    return 'The plan is already stored with different values. To replace it, add --replace.';
  if (type === 'urn:planbase:problem:ambiguous-id') return ambiguousId;
  const [first] = errors;
  return first === undefined ? detail : `${detail} ${first.pointer} ${first.detail}.`;
}
