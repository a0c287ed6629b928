import type { Environment, Instance } from '../../local/instance.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { seconds } from '../../src/lib/terminal/print.ts';
import { withOwnInstance } from '../own-instance.ts';
import { reportFolder } from '../reports.ts';
import type { Lane } from '../suites.ts';
import { type EngineSet, newerEngines } from '../tools/newer-engines.ts';
import { type Chosen, listTools, toTitle } from './choose.ts';
import { describeFailures } from './failures.ts';
import type { Choices } from './repeat.ts';
import { runSuite, type SuiteResult, type SuiteSurroundings, suiteFailure } from './run-suite.ts';
import { describeEnd, type Result } from './summary.ts';

/**
 * Anti-entropy runs once an hour, so that the instance does not repair an index that a test has corrupted before the
 * test has checked it: tests that need anti-entropy start it themselves. Leases are short, so that another process soon
 * takes over from one that died. The index has several shards, as a large one may have.
 */
const settings = { ANTI_ENTROPY_MS: '3600000', LEASE_MS: '1000', INDEX_SHARDS: '3' };

/** On a busy machine, a commit or a search can take longer than the default allows. These are the highest limits. */
const patience = { COMMIT_DEADLINE_MS: '30000', SEARCH_TIMEOUT_MS: '4000' };

interface TestRun {
  /** The test instance, which is started if a suite needs it. */
  readonly instance: Instance;
  readonly env: Environment;
  readonly signal: AbortSignal;
  readonly choices: Choices;
  /** Suites start before this time of `performance.now()`; later ones are skipped. Default: no limit. */
  readonly startByMs?: number | undefined;
}

/** Runs suites like `runLanes`, on newer engines. All of them fail if those cannot be installed. */
export async function runOnEngines(
  engines: EngineSet,
  suites: readonly Chosen[],
  testRun: TestRun,
): Promise<readonly Result[]> {
  const { instance, env, signal } = testRun;
  if (suites.length === 0 || signal.aborted) return [];
  const chosen = suites.map((each) => ({ ...each, engines }));
  console.log(`\n── engines: ${engines}`);
  let variables: Environment;
  try {
    variables = await newerEngines(engines, env['PATH']).provide({ instance, signal, print: console.log });
  } catch (error) {
    if (!(error instanceof ExplainedError) && !signal.aborted) throw error;
    console.error(error instanceof Error ? error.message : error);
    return chosen.map((each) => [each, notRun('its engines are not installed')]);
  }
  return runLanes(chosen, { ...testRun, env: { ...env, ...variables } });
}

/** Runs suites in their lanes (see `Lane`); resolves with their results in the order in which they ended. */
export async function runLanes(chosen: readonly Chosen[], testRun: TestRun): Promise<readonly Result[]> {
  const { env, signal, startByMs = Number.POSITIVE_INFINITY } = testRun;
  if (signal.aborted) return [];
  if (performance.now() > startByMs) return chosen.map((each) => [each, notStarted]);
  const results: Result[] = [];
  const runLane = async (lane: Lane, needsEngines: boolean, suiteEnv: Environment) => {
    for (const each of chosen) {
      if (each.suite.lane !== lane || each.suite.needsEngines !== needsEngines) continue;
      if (signal.aborted) return;
      if (performance.now() > startByMs) {
        results.push([each, notStarted]);
        continue;
      }
      results.push(await runPrinted(each, { ...testRun, env: suiteEnv }));
    }
  };

  const runsBackground = runLane('background', false, env);
  let runsLate: Promise<void> | undefined;
  const runLate = () => (runsLate ??= runLane('late', false, env));
  const needInstance = chosen.filter(({ suite }) => suite.needsEngines);
  if (needInstance.length > 0) {
    const begin = performance.now();
    console.log('── starting the test instance');
    const { instance } = testRun;
    // With this NODE_ENV, a response that violates the contract is an error.
    const options = {
      instance,
      env: { ...settings, ...patience, ...env, NODE_ENV: 'test' },
      print: console.log,
      signal,
    };
    await withOwnInstance(options, async (control) => {
      console.log(`── the test instance is ready: ${seconds(performance.now() - begin)}`);
      const instanceEnv = { ...env, ...control.env, PLANBASE_INSTANCE: 'test' };
      const run = (lane: Lane) => runLane(lane, true, instanceEnv);
      await Promise.all([
        run('engines').then(() => Promise.all([run('instance'), run('stacks')])),
        run('background').then(runLate),
        runsBackground,
      ]);
      await run('alone');
      return results.some(([{ suite }, { failed }]) => suite.needsEngines && failed > 0);
    }).catch((error: unknown) => {
      if (!(error instanceof ExplainedError)) throw error;
      console.error(error.message);
      const left = needInstance.filter((each) => !results.some(([done]) => done === each));
      results.push(...left.map((each) => [each, notRun('the test instance did not start or stop')] as const));
    });
  }
  await Promise.all([runsBackground, runLate()]);
  await runLane('alone', false, env);
  return results;
}

async function runPrinted(chosen: Chosen, { instance, env, signal, choices }: TestRun): Promise<Result> {
  console.log(`── ${toTitle(chosen)} …`);
  const surroundings = {
    root: instance.root,
    folder: reportFolder(instance),
    env,
    signal,
    name: choices.name,
  };
  const result = await runWithTools(chosen, surroundings, instance);
  const failures = signal.aborted ? [] : describeFailures(chosen, result, choices);
  console.log([describeEnd(chosen, result), ...failures].join('\n'));
  return [chosen, result, failures];
}

export const skipped = (reason: string): SuiteResult => {
  return { passed: 0, failed: 0, skipped: 1, failures: [], tests: [], tookMs: 0, reason };
};

const notStarted = skipped('not started: the time of --minutes is over');

const notRun = (reason: string): SuiteResult => ({ ...suiteFailure(reason), tookMs: 0 });

/** Installs the tools of the suite, then runs it. */
async function runWithTools(
  chosen: Chosen,
  surroundings: SuiteSurroundings,
  instance: Instance,
): Promise<SuiteResult> {
  const { env, signal } = surroundings;
  const found: Record<string, string> = {};
  try {
    for (const tool of listTools(chosen)) {
      Object.assign(found, await tool.provide({ instance, signal, print: (text) => console.log(text) }));
    }
  } catch (error) {
    if (!(error instanceof ExplainedError) && !signal.aborted) throw error;
    console.error(error instanceof Error ? error.message : error);
    return notRun('what it needs is not installed');
  }
  return runSuite(chosen, { ...surroundings, env: { ...env, ...found } });
}
