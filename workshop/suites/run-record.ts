/*
 * What `--resume` needs to know about a run. Each command line has a record of its own, so that repeating a failed file
 * does not replace the record of the long run in which it failed.
 */
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Environment, type Instance, makeFolder } from '../../local/instance.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import type { EngineSet } from '../tools/newer-engines.ts';
import { type Chosen, toTitle } from './choose.ts';
import type { SuiteResult } from './run-suite.ts';
import { listSlowest, type Result } from './summary.ts';
import { readWorkingTree, type WorkingTree } from './working-tree.ts';

/** The parts of the command line that choose the tests and their `Choices`. */
export interface Selection {
  readonly operands: readonly string[];
  readonly options: {
    readonly scope?: 'ci' | 'all' | undefined;
    readonly hasNewerEngines?: true | undefined;
    readonly hasQualifiedKeys?: true | undefined;
    readonly without?: string | undefined;
    readonly seed?: number | undefined;
    readonly name?: string | undefined;
    readonly engines?: EngineSet | undefined;
    readonly elasticsearch?: string | undefined;
  };
  /** The variables that choose other cases or another cluster. */
  readonly variables: Environment;
}

export interface RunRecord {
  readonly selection: Selection;
  readonly seed: number;
  readonly tree: WorkingTree | undefined;
  readonly startedAt: string;
  /** Every result so far, the oldest first. A suite that was run again has several. */
  readonly attempts: { readonly title: string; readonly result: SuiteResult }[];
  /** Whether all suites have passed. */
  isComplete: boolean;
}

type Folders = Pick<Instance, 'root' | 'top'>;

/** Not among the reports, which people share: the address of Elasticsearch may have a password. */
const recordFolder = ({ top }: Folders) => join(top, 'test-runs');

/** A suite that was skipped, or has not run to its end, has a reason. */
export const hasPassed = ({ failed, reason }: SuiteResult): boolean => failed === 0 && reason === undefined;

export function beginRecord({ root }: Folders, selection: Selection, seed: number): RunRecord {
  const startedAt = new Date().toISOString();
  return { selection, seed, tree: readWorkingTree(root), startedAt, attempts: [], isComplete: false };
}

export function saveRecord(folders: Folders, record: RunRecord): void {
  makeFolder(folders.top);
  makeFolder(recordFolder(folders));
  const path = join(recordFolder(folders), Bun.hash(JSON.stringify(record.selection)).toString(16));
  // The run may be killed at any moment.
  writeFileSync(`${path}.new`, JSON.stringify(record, null, 2), { mode: 0o600 });
  renameSync(`${path}.new`, `${path}.json`);
}

/** Leaves out a result if the working tree has changed, because it says nothing about the recorded one. */
export function recordResult(folders: Folders, record: RunRecord, [chosen, result]: Result): void {
  if (!Bun.deepEquals(readWorkingTree(folders.root), record.tree)) return;
  record.attempts.push({ title: toTitle(chosen), result: { ...result, tests: listSlowest(result.tests) } });
  saveRecord(folders, record);
}

/**
 * Returns the latest run that has not passed and agrees with all that is given. Throws an ExplainedError if there is
 * none, or if the code has changed since.
 */
export function findRunToResume(folders: Folders, given: Selection): RunRecord {
  const folder = recordFolder(folders);
  const [record] = (existsSync(folder) ? readdirSync(folder) : [])
    .filter((name) => name.endsWith('.json'))
    .map((name): RunRecord => JSON.parse(readFileSync(join(folder, name), 'utf8')))
    .filter((each) => !each.isComplete && agrees(each, given))
    .toSorted((a, b) => b.startedAt.localeCompare(a.startedAt));
  const refuse = (reason: string) => new ExplainedError(`${reason} Start a new run, without --resume.`);
  if (record === undefined) throw refuse('There is no unfinished run with these suites and options.');
  if (record.tree === undefined) throw refuse('Only a run in a Git clone can be resumed.');
  if (!Bun.deepEquals(readWorkingTree(folders.root), record.tree))
    throw refuse(`The working tree has changed since ${describeRun(record)}.`);
  return record;
}

function agrees({ selection, seed }: RunRecord, { operands, options, variables }: Selection): boolean {
  const recorded: Record<string, unknown> = { ...selection.options, ...selection.variables, seed };
  const given = Object.entries({ ...options, ...variables }).filter(([, value]) => value !== undefined);
  if (operands.length === 0 && given.length === 0) return true;
  // The repetition of one failed file must not pass for the run in which it failed.
  const hasSameTests = Bun.deepEquals(
    [operands, options.name, options.without],
    [selection.operands, selection.options.name, selection.options.without],
  );
  return hasSameTests && given.every(([name, value]) => recorded[name] === value);
}

export function describeRun({ selection: { operands, options }, startedAt, tree }: RunRecord): string {
  const command = ['./dev test', ...operands, ...(options.scope ? [`--${options.scope}`] : [])].join(' ');
  return `the run of ${command} that began at ${startedAt}, on ${tree?.commit.slice(0, 8)}`;
}

/** Returns the results of those suites that have passed as a whole. */
export function takeOver({ attempts }: RunRecord, suites: readonly Chosen[]): Result[] {
  return suites.flatMap((chosen) => {
    const last = attempts.findLast(({ title }) => title === toTitle(chosen));
    return last && hasPassed(last.result)
      ? [[chosen, { ...last.result, reason: 'taken over' }] as const]
      : [];
  });
}

/** Names what has failed so far. A test that passes the second time has still failed by chance. */
export function listEarlierFailures({ attempts }: RunRecord): string[] {
  return attempts.flatMap(({ title, result: { failed, failures, reason } }) => {
    if (failed === 0 || reason === 'interrupted') return [];
    const tests = failures.map(({ place, name }) => `${place} ${name ?? 'outside of its tests'}`);
    return (tests.length > 0 ? tests : [reason]).map((what) => `Failed earlier in ${title}: ${what}`);
  });
}
