import { type Instance, openInstance } from '../../local/instance.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { seconds } from '../../src/lib/terminal/print.ts';
import { patience } from '../../test/support/patience.ts';
import { withOwnInstance } from '../own-instance.ts';
import { reportFolder } from '../reports.ts';
import { newerEngines } from '../tools/newer-engines.ts';
import { describeBrokerFault } from './broker-fault.ts';
import { type Chosen, listTools, toTitle } from './choose.ts';
import { describeFailures } from './failures.ts';
import { dependsOnStage, SuiteQueue } from './queue.ts';
import { runSuite, type SuiteResult, type SuiteSurroundings, suiteFailure } from './run-suite.ts';
import { keepSuites, type Stage } from './stages.ts';
import { describeEnd, type Result } from './summary.ts';

/**
 * Anti-entropy runs once an hour, so that the instance does not repair an index that a test has corrupted before the
 * test has checked it: tests that need anti-entropy start it themselves. Leases are short, so that another process soon
 * takes over from one that died. The index has several shards, as a large one may have. The stream keeps changes for a
 * day, because some tests read the feed from its first change, hours after the instance has started.
 */
const settings = {
  ANTI_ENTROPY_MS: '3600000',
  LEASE_MS: '1000',
  INDEX_SHARDS: '3',
  STREAM_KEEP_MS: '86400000',
};

/**
 * How many suites run at once. A suite mostly waits for one process at a time, or for a timer, so two cores need this
 * many. The default tests wait the most, because few of them start a browser or store many plans.
 */
const slots = { inDefaultRun: 5, otherwise: 4 };

interface TestRun {
  /** The test instance, which is started if a suite needs it. */
  readonly instance: Instance;
  readonly signal: AbortSignal;
  /** Long suites start before this time of `performance.now()`; later ones are skipped. Default: no limit. */
  readonly startByMs?: number;
  /** Whether neither a scope such as `--ci` nor any suite or file was chosen. */
  readonly isDefaultRun?: boolean;
  onResult(result: Result): void;
}

/**
 * Runs the suites of all stages through one queue. There is only one test instance, so the suites that use it enter the
 * queue stage by stage. The others fill the time in which an instance starts or has little to do: short ones enter the
 * queue at once, and long ones with their stage, whose first suite mostly waits for engines that it has stopped.
 */
export async function runAll(stages: readonly Stage[], testRun: TestRun): Promise<void> {
  const { signal, onResult, startByMs = Number.POSITIVE_INFINITY } = testRun;
  const queue = new SuiteQueue(testRun.isDefaultRun ? slots.inDefaultRun : slots.otherwise);
  const isTooLate = ({ isExtra }: Chosen) => isExtra && performance.now() > startByMs;
  /** Resolves with whether any suite has failed. */
  const enqueue = async (stage: Stage) => {
    let hasFailed = false;
    const runOne = async (each: Chosen) => {
      if (signal.aborted) return;
      const result: Result = isTooLate(each) ? [each, notStarted] : await runPrinted(each, stage, testRun);
      hasFailed ||= result[1].failed > 0;
      onResult(result);
    };
    await Promise.all(stage.suites.map((each) => queue.run(each.suite, () => runOne(each))));
    return hasFailed;
  };

  const runInTurn = async () => {
    for (const planned of stages) {
      const longOnes = enqueue(
        keepSuites(planned, ({ suite, isExtra }) => isExtra && !dependsOnStage(suite)),
      );
      const stage = await provideEngines(
        keepSuites(planned, ({ suite }) => dependsOnStage(suite)),
        testRun,
      );
      await enqueue(keepSuites(stage, ({ suite }) => !suite.needsEngines && suite.lock === 'engines'));
      const onInstance = keepSuites(stage, ({ suite }) => suite.needsEngines);
      if (signal.aborted || onInstance.suites.every(isTooLate)) await enqueue(onInstance);
      else await withInstance(onInstance, testRun, enqueue);
      await enqueue(keepSuites(stage, ({ suite }) => !suite.needsEngines && suite.lock === 'machine'));
      await longOnes;
    }
  };
  await Promise.all([
    runInTurn(),
    ...stages.map((stage) =>
      enqueue(keepSuites(stage, ({ suite, isExtra }) => !isExtra && !dependsOnStage(suite))),
    ),
  ]);
}

/** Adds a stage's newer engines to its environment. If they cannot be installed, its suites fail, and none is left. */
async function provideEngines(stage: Stage, { instance, signal, onResult }: TestRun): Promise<Stage> {
  const { suites, env, choices } = stage;
  if (choices.engines === undefined || suites.length === 0 || signal.aborted) return stage;
  console.log(`── engines: ${choices.engines}`);
  try {
    const tool = newerEngines(choices.engines, env['PATH']);
    return { ...stage, env: { ...env, ...(await tool.provide({ instance, signal, print: console.log })) } };
  } catch (error) {
    if (!(error instanceof ExplainedError) && !signal.aborted) throw error;
    console.error(error instanceof Error ? error.message : error);
    for (const each of suites) onResult([each, notRun('its engines are not installed')]);
    return { ...stage, suites: [] };
  }
}

/** Starts the test instance for a stage, and adds its addresses to the environment. */
async function withInstance(
  stage: Stage,
  { signal, onResult }: TestRun,
  run: (stage: Stage) => Promise<boolean>,
): Promise<void> {
  const begin = performance.now();
  console.log('── starting the test instance');
  // With this NODE_ENV, a response that violates the contract is an error.
  const env = { ...settings, ...patience, ...stage.env, NODE_ENV: 'test' };
  let hasStarted = false;
  try {
    await withOwnInstance(
      { instance: openInstance('test', env), env, print: console.log, signal },
      (control) => {
        hasStarted = true;
        console.log(`── the test instance is ready: ${seconds(performance.now() - begin)}`);
        return run({ ...stage, env: { ...stage.env, ...control.env, PLANBASE_INSTANCE: 'test' } });
      },
    );
  } catch (error) {
    if (signal.aborted) return;
    if (!(error instanceof ExplainedError)) throw error;
    console.error(error.message);
    if (hasStarted) return;
    for (const each of stage.suites) onResult([each, notRun('the test instance did not start')]);
  }
}

async function runPrinted(
  chosen: Chosen,
  { env, choices }: Stage,
  { instance, signal }: TestRun,
): Promise<Result> {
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
  if (failures.length > 0 && chosen.suite.needsEngines)
    failures.push(...describeBrokerFault(instance.logFolder));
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
