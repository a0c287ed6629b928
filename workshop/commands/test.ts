import { rmSync } from 'node:fs';
import { type Service, testElasticsearchVariable } from '../../local/endpoints.ts';
import { nodeCountVariable, openInstance, openToEngines } from '../../local/instance.ts';
import { canInstall, installPrograms, isInstalled } from '../../local/programs.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { readPage } from '../../src/lib/read-page.ts';
import { onInterrupt } from '../../src/lib/terminal/interrupt.ts';
import { hasServers } from '../../src/lib/terminal/program.ts';
import { toDayVariables } from '../../test/support/usual-day.ts';
import { screenshotFolder } from '../reports.ts';
import { browserSuites, type Chosen, chooseSuites, hasLong } from '../suites/choose.ts';
import { divideByNeeds, listPrograms } from '../suites/needs.ts';
import { listChosen, summarise } from '../suites/summary.ts';
import { type Suite, suites } from '../suites.ts';
import { hasMicromamba } from '../tools/conda.ts';
import { type EngineSet, engineSets } from '../tools/newer-engines.ts';

const repeatedNames = suites.filter(({ isRepeated }) => isRepeated).map(({ name }) => name);

/**
 * Saves CPU time in runs without heavy tests. They start hundreds of Bun processes, which end too soon to repay most of
 * the work of its optimizing compilers.
 */
const light = {
  [nodeCountVariable]: '1',
  BUN_JSC_useFTLJIT: '0',
  BUN_JSC_thresholdForOptimizeAfterWarmUp: '20000',
  BUN_JSC_thresholdForOptimizeSoon: '20000',
};

export const test = defineCommand(
  'test',
  'run the tests',
  {
    purpose:
      'Runs the test suites. Those that need engines use a separate, empty instance, which is removed afterward. ' +
      'The last line is `N passed, N failed`. See docs/develop/testing.md.',
    operands: [
      [
        '[suite or file…]',
        `Names of suites, or test files. Suites: ${suites.map(({ name }) => name).join(', ')}. Default: all but ` +
          'the long suites and the *.ci.test.ts and *.long.test.ts files.',
      ],
    ],
    options: {
      ci: {
        text: `Also run the *.ci.test.ts files and the long tests of ${browserSuites.join(' and ')}, as CI does. The chart and browsers suites need micromamba.`,
      },
      all: {
        text: 'The release check: every suite and file, every case instead of a sample, and --newer-engines if micromamba is installed.',
      },
      list: { text: 'Print the chosen suites and files, and run nothing.' },
      seed: { value: 'N', text: 'Choose the same random cases as the run that printed this seed.' },
      minutes: {
        value: 'N',
        text: 'Do not start long tests after this many minutes. The rest count as skipped.',
      },
      name: { value: 'TEXT', text: 'Only run tests whose names contain this text.' },
      engines: {
        value: 'SET',
        text: `Run on ${engineSets.join(' or ')}, each with RabbitMQ 4.2, from conda-forge. Needs micromamba.`,
      },
      'newer-engines': {
        text: `Also run the chosen ${repeatedNames.join(', ')} tests on each of those sets.`,
      },
      browser: { text: 'Same as --ci.' },
      everything: { text: 'Same as --all.' },
      elasticsearch: { value: 'URL', text: 'Use this Elasticsearch, which must have no indices.' },
    },
    exitCodes: '1 if anything failed.',
    examples: [
      'test',
      'test --ci',
      'test --all',
      'test --all --list',
      'test contract unit',
      'test --engines valkey-9 store',
      "test test/api/writes.test.ts --name 'a plan'",
    ],
  },
  async ({ values, operands, env }) => {
    // `./dev help` loads this file without the development tools.
    const { runLanes, runOnEngines, skipped } = await import('../suites/run-lanes.ts');
    const { seed, minutes, name, elasticsearch } = values;
    const isAll = values.all || values.everything;
    const engines = values.engines === undefined ? undefined : toEngineSet(values.engines);
    const startByMs = minutes === undefined ? Number.POSITIVE_INFINITY : toMs(minutes);
    const scope = isAll ? 'all' : values.ci || values.browser ? 'ci' : 'default';
    const testInstance = openInstance('test', env);
    const external = new Set<Service>(elasticsearch === undefined ? [] : ['elasticsearch']);
    const listNeeded = (suite: Suite) => listPrograms(suite, testInstance, external);
    const wanted = chooseSuites(operands, scope, testInstance.root);
    const { possible: chosen, leftOut } = values.list
      ? { possible: wanted, leftOut: [] }
      : fitToMachine(wanted, listNeeded, scope === 'default' && operands.length === 0);
    const usual = chosen.filter(({ isExtra }) => !isExtra);
    const extra = chosen.filter(({ isExtra }) => isExtra);
    const otherSets = isAll || values['newer-engines'] ? engineSets.filter((set) => set !== engines) : [];
    const repeated = usual.filter(({ suite }) => suite.isRepeated);
    const repeat = (set: EngineSet) => repeated.map((each) => ({ ...each, engines: set }));
    if (values.list) {
      console.log(listChosen([...usual, ...otherSets.flatMap(repeat), ...extra]));
      return 0;
    }
    const signal = onInterrupt();
    const caseSeed = seed === undefined ? String(Math.floor(Math.random() * 1e9)) : toSeed(seed);
    const programs = chosen.flatMap(({ suite }) => listNeeded(suite));
    openToEngines();
    await installPrograms(programs, console.log, signal);
    const hasBrowser = chosen.some(({ suite }) => suite.programs?.includes('chromium'));
    if (hasBrowser) rmSync(screenshotFolder(testInstance), { recursive: true, force: true });
    // Otherwise, the first processes of each lane would all build it.
    if (hasBrowser) await readPage();
    const variables = {
      ...toDayVariables(),
      PLANBASE_TEST_SEED: caseSeed,
      ...(isAll && { PLANBASE_TEST_EVERYTHING: '1' }),
      ...(elasticsearch !== undefined && { [testElasticsearchVariable]: toUrl(elasticsearch) }),
    };
    if (chosen.some(hasLong)) console.log(`Seed of the long tests: ${caseSeed}`);
    const run = (some: readonly Chosen[], set: EngineSet | undefined, startMs?: number) => {
      const isHeavy = some.some((each) => hasLong(each) && !browserSuites.includes(each.suite.name));
      const testEnv = { ...env, ...variables, ...(!isHeavy && light) };
      const instance = openInstance('test', testEnv);
      const testRun = { instance, env: testEnv, signal, name, startByMs: startMs };
      return set === undefined ? runLanes(some, testRun) : runOnEngines(set, some, testRun);
    };
    const canRun = ({ suite }: Chosen) => !suite.needsMicromamba || operands.length > 0 || hasMicromamba();
    const skip = (some: readonly Chosen[]) =>
      some.map((each) => [each, skipped('needs micromamba')] as const);
    const results = [
      ...(await run(usual.filter(canRun), engines)),
      ...skip(usual.filter((each) => !canRun(each))),
    ];
    for (const set of otherSets) {
      if (values['newer-engines'] || hasMicromamba()) results.push(...(await run(repeated, set)));
      else results.push(...skip(repeat(set)));
    }
    // The long tests get an instance without the plans of the others, because audits and rebuilds read all plans.
    results.push(...(await run(extra, engines, startByMs)));
    results.push(...leftOut.map(([each, reason]) => [each, skipped(`left out: ${reason}`)] as const));
    console.log(summarise(results, signal.aborted));
    return signal.aborted || results.some(([, { failed }]) => failed > 0) ? 1 : 0;
  },
);

/** Says which tests this machine cannot run. Unless they may be left out, that is an error. */
function fitToMachine(
  wanted: readonly Chosen[],
  listNeeded: (suite: Suite) => string[],
  mayLeaveOut: boolean,
) {
  const divided = divideByNeeds(wanted, {
    isLinux: hasServers,
    listLacking: (suite) => (canInstall() ? [] : listNeeded(suite).filter((name) => !isInstalled(name))),
  });
  if (divided.leftOut.length === 0) return divided;
  const reasons = divided.leftOut.map(([{ suite }, reason]) => `  ${suite.name} ${reason}`).join('\n');
  const text = `Planbase cannot install what these suites need on this machine:\n${reasons}`;
  if (!mayLeaveOut) throw new ExplainedError(text);
  console.log(`${text}\nThey are left out.`);
  return divided;
}

function toEngineSet(name: string): EngineSet {
  const set = engineSets.find((each) => each === name);
  if (set === undefined)
    throw new ExplainedError(`--engines must be ${engineSets.join(' or ')}, not ${name}`);
  return set;
}

/** Returns the address without a final slash, so that paths can be appended. */
function toUrl(address: string): string {
  const isValid = /^https?:\/\/[^,?#]+$/.test(address) && URL.canParse(address);
  if (!isValid) throw new ExplainedError('--elasticsearch must be one URL, such as http://127.0.0.1:9200');
  return address.replace(/\/+$/, '');
}

/** Returns a whole number below 2³¹. */
function toSeed(seed: string): string {
  if (!/^\d{1,9}$/.test(seed))
    throw new ExplainedError(`--seed must be a number of at most 9 digits, not ${seed}`);
  return seed;
}

/** Converts minutes from now to a time of `performance.now()`. */
function toMs(minutes: string): number {
  if (!/^\d{1,4}$/.test(minutes)) throw new ExplainedError(`--minutes must be a number, not ${minutes}`);
  return performance.now() + Number(minutes) * 60_000;
}
