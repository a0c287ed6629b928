/**
 * Reads plan files for `publish`, without a server. It takes the same formats as the `import` command, and validates
 * each plan as the API would.
 */

import { setImmediate } from 'node:timers/promises';
import { Failures } from '../../../cli/import/failures.ts';
import { readWholeMarkets } from '../../../cli/import/import-json.ts';
import type { Reading } from '../../../cli/import/options.ts';
import { PlanChecks } from '../../../cli/import/plan-checks.ts';
import { toText } from '../../../cli/import/plan-text.ts';
import { acceptLine } from '../../../cli/import/read-plan-line.ts';
import { openSource, reportIncomplete } from '../../../cli/import/read-plans.ts';
import { toStepOptions } from '../../../cli/import/reading.ts';
import { Report } from '../../../cli/import/report.ts';
import { type Answer, maxLineBytes } from '../../../cli/import/sender.ts';
import { userPath } from '../../../cli/user-path.ts';
import { type Declaration, describeDeclaration, settle } from '../../../files/plans/declarations.ts';
import type { Origin } from '../../../files/plans/layout.ts';
import { openFiles, type PlanFiles } from '../../../files/plans/layouts.ts';
import { readSteps } from '../../../files/plans/steps.ts';
import { PlanFile } from '../../../files/text/plan-file.ts';
import { sayDetail } from '../../../src/commands/details.ts';
import { ProgressBar } from '../../../src/commands/progress-bar.ts';
import { count } from '../../../src/lib/count.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import type { Line } from '../../../src/lib/json/lines.ts';
import { toPrintable } from '../../../src/lib/printable.ts';
import { unlessAborted } from '../../../src/lib/terminal/interrupt.ts';
import type { Plan } from '../../../src/plan/types.ts';
import { type Edition, type FileFacts, toKey } from './edition.ts';
import type { MarketName } from './options.ts';

export interface FileOptions extends Reading {
  /** The states and years that are published already. A ZIP code file that comes without plans applies to them. */
  readonly markets: readonly MarketName[];
}

/**
 * Adds the files to an edition (the content to publish), and prints what is wrong with them. Returns the exit code.
 *
 * @param paths absolute; none for standard input
 */
export async function addFiles(
  edition: Edition,
  paths: readonly string[],
  options: FileOptions,
): Promise<number> {
  const files = await openFiles(
    paths.map((path) => Bun.file(path)),
    undefined,
    () => options.encoding,
  );
  const [path] = paths;
  const failures = new Failures(
    path === undefined ? userPath('publish.failed.ndjson') : `${path}.failed.ndjson`,
    0,
    files !== undefined,
  );
  const bar = new ProgressBar();
  const hashes = new Map<string, number | bigint>();
  const checks = new PlanChecks(path);
  let failed = 0;
  const intake: Intake = {
    bar,
    async addLine(line, converted) {
      const refusal = addLine(edition, line.bytes, hashes, (plan) => checks.add(converted ?? plan));
      if (refusal !== undefined) {
        failed++;
        failures.add(line.number, line, refusal);
      }
      // Yield to the event loop, or Ctrl-C would be blocked.
      await setImmediate();
      options.signal.throwIfAborted();
      return refusal === undefined;
    },
    declare(declaration, facts) {
      // An operator's export covers all organizations. Skip the market data of the others, whose plans are refused.
      if (declaration.market.org !== edition.org) return;
      edition.declare(declaration.market, declaration.body);
      if (facts !== undefined) edition.fileFacts.set(toKey(declaration.market), facts);
      bar.say(`Declared for ${describeDeclaration(declaration)}.`);
    },
  };
  const reading =
    files === undefined
      ? readJson(edition.org, path, options, intake)
      : readTables(files, edition.org, path, options, intake);
  const hasFaults = await unlessAborted(options.signal, reading).finally(() => bar.end());
  await checks.end();
  for (const reason of failures.reasons) sayDetail(toPrintable(reason));
  if (failed > 0)
    sayDetail(`${count(failed, files === undefined ? 'line' : 'plan')} failed. See ${failures.path}.`);
  return hasFaults || failed > 0 ? 1 : 0;
}

interface Intake {
  readonly bar: ProgressBar;
  /**
   * Returns whether the line is accepted.
   *
   * @param converted the plan from which the line was made, if it comes from a table. Such plans can share their rate
   *   objects, so they are quicker to check than plans parsed from lines
   */
  addLine(line: Line, converted?: Plan): Promise<boolean>;
  declare(declaration: Declaration, facts?: FileFacts): void;
}

/** Reads tables into `intake`. Returns whether any of their content could not be used as written. */
async function readTables(
  files: PlanFiles,
  org: string,
  path: string | undefined,
  options: FileOptions,
  intake: Intake,
): Promise<boolean> {
  const { bar } = intake;
  let total: number | undefined;
  const onTotal = (plans: number) => {
    total = plans;
  };
  let landscapes: Origin['landscapes'] = [];
  const onOrigin = (origin: Origin) => {
    landscapes = origin.landscapes;
  };
  const reading = {
    ...toStepOptions(org, options),
    stored: undefined,
    rules: undefined,
    markets: options.markets,
    onTotal,
    onOrigin,
  };
  const report = new Report(`${path}.unreadable.ndjson`, bar, true, options);
  const read = () => report.watch(readSteps(files, reading));
  bar.at({ done: 0, total, text: 'Reading the files …' });
  try {
    if (options.strict) {
      for await (const _ of read()) options.signal.throwIfAborted();
      if (report.hasCells) return true;
    }
    let done = 0;
    const refused: string[] = [];
    const invalid: string[] = [];
    for await (const step of read()) {
      if (step.kind === 'declaration')
        intake.declare(
          settle(step.declaration, refused),
          toFacts(step.declaration, landscapes, [...invalid, ...refused]),
        );
      if (step.kind !== 'decision') continue;
      if (step.decision.plan === undefined) {
        invalid.push(step.decision.objectId);
        continue;
      }
      done++;
      const bytes = Buffer.from(toText(step.decision.plan));
      if (!(await intake.addLine({ number: done, end: done, bytes }, step.decision.plan)))
        refused.push(step.decision.objectId);
      bar.at({ done, total, text: count(done, 'plan') });
    }
  } finally {
    report.end();
  }
  return report.hasFaults;
}

/**
 * Returns what the files show about a market besides its plans; undefined unless the declaration has `sources`.
 * Landscape files are CMS's lists of plans by county. They may be for another year, so they are included only if this
 * market was checked against them.
 */
function toFacts(
  { body: { sources } }: Declaration,
  landscapes: Origin['landscapes'],
  unreadable: readonly string[],
): FileFacts | undefined {
  const isChecked = sources?.some(({ source }) => source.landscape !== 'unchecked');
  return sources && { landscapes: isChecked ? landscapes : [], unreadable: new Set(unreadable) };
}

async function readJson(
  org: string,
  path: string | undefined,
  options: FileOptions,
  intake: Intake,
): Promise<boolean> {
  if (options.states !== undefined) throw new ExplainedError('--state works only with tables and CMS files.');
  const supplier = { readStored: async () => undefined, findOrg: async () => org };
  const declarations = options.wholeMarket ? await readWholeMarkets(path, options, supplier) : [];
  const file = new PlanFile(openSource(path), 0, maxLineBytes, options.encoding);
  for await (const line of file.lines()) await intake.addLine(line);
  for (const declaration of declarations) intake.declare(declaration);
  return reportIncomplete(file);
}

/** Returns why the line is refused, if it is. */
function addLine(
  edition: Edition,
  bytes: Uint8Array | undefined,
  hashes: Map<string, number | bigint>,
  onAdded: (plan: Plan) => void,
): Answer | undefined {
  const read = acceptLine(bytes, edition.org);
  if ('refused' in read) return { status: read.refused.status, problem: read.refused.body };
  const { plan: objectId, org, body } = read.document;
  const refuse = (status: number, detail: string) => ({ status, problem: { detail } });
  if (body === '')
    return refuse(
      422,
      'The line deletes a plan. To remove one from a folder, publish its state and year without it.',
    );
  if (org !== edition.org)
    return refuse(403, `The plan belongs to ${org}, not to ${edition.org}. To publish its plans, add --org.`);
  const hash = Bun.hash(body);
  if (hashes.has(objectId))
    return hashes.get(objectId) === hash
      ? undefined
      : refuse(409, 'An earlier line has the same plan with other values.');
  hashes.set(objectId, hash);
  const plan: Plan = JSON.parse(body);
  edition.addPlan(plan);
  onAdded(plan);
  return undefined;
}
