import { randomInt } from 'node:crypto';
import { rmSync } from 'node:fs';
import { type Service, testElasticsearchVariable } from '../../local/endpoints.ts';
import { nodeCountVariable, nodes, openInstance, openToEngines } from '../../local/instance.ts';
import { canInstall, installPrograms, isInstalled } from '../../local/programs.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { readPage } from '../../src/lib/read-page.ts';
import { onInterrupt } from '../../src/lib/terminal/interrupt.ts';
import { hasServers } from '../../src/lib/terminal/program.ts';
import { usualSeed } from '../../test/support/seed.ts';
import { toDayVariables } from '../../test/support/usual-day.ts';
import { usualPlace } from '../../test/support/usual-place.ts';
import { reportFolder, screenshotFolder } from '../reports.ts';
import { type Chosen, chooseSuites, hasLong, leaveOut } from '../suites/choose.ts';
import { longSuitesInCi } from '../suites/ci.ts';
import { divideByNeeds, listPrograms } from '../suites/needs.ts';
import { listChosen, summarise } from '../suites/summary.ts';
import { suites } from '../suites.ts';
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
      'Each suite writes its output to a log in .planbase/reports. The last line is `N passed, N failed`. See docs/develop/testing.md.',
    operands: [
      [
        '[suite or file…]',
        `Names of suites, or test files. Suites: ${suites.map(({ name }) => name).join(', ')}. Default: all but ` +
          'the long suites and the *.ci.test.ts and *.long.test.ts files.',
      ],
    ],
    options: {
      ci: {
        text: `Also run the *.ci.test.ts files and the long tests of ${longSuitesInCi.join(', ')}, but not the repetitive browser tests, as CI does. The chart suite needs micromamba.`,
      },
      all: {
        text: 'The release check: every suite and file, every case instead of a sample, and --newer-engines if micromamba is installed.',
      },
      without: { value: 'SUITE', text: 'Leave out this suite.' },
      list: { text: 'Print the chosen suites and files, and run nothing.' },
      seed: { value: 'N', text: `Choose the random cases. Default: ${usualSeed}, or a new seed with --all.` },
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
    const isAll = Boolean(values.all || values.everything);
    const engines = values.engines === undefined ? undefined : toEngineSet(values.engines);
    const startByMs = minutes === undefined ? Number.POSITIVE_INFINITY : toMs(minutes);
    const scope = isAll ? 'all' : values.ci || values.browser ? 'ci' : 'default';
    const testInstance = openInstance('test', env);
    const external = new Set<Service>(elasticsearch === undefined ? [] : ['elasticsearch']);
    const listNeeded = (each: Chosen) => listPrograms(each, testInstance, external);
    const wanted = leaveOut(chooseSuites(operands, scope, testInstance.root), values.without);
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
    const caseSeed = chooseSeed(seed, isAll);
    const programs = chosen.flatMap(listNeeded);
    openToEngines();
    await installPrograms(programs, console.log, signal);
    const hasBrowser = chosen.some(({ suite }) => suite.programs?.includes('chromium'));
    if (hasBrowser) rmSync(screenshotFolder(testInstance), { recursive: true, force: true });
    // Otherwise, the first processes of each lane would all build it.
    if (hasBrowser) await readPage();
    const variables = {
      ...toDayVariables(),
      ...usualPlace,
      // Tests compare the output of commands, which must have no colors.
      FORCE_COLOR: undefined,
      PLANBASE_TEST_SEED: String(caseSeed),
      ...(isAll && { PLANBASE_TEST_EVERYTHING: '1' }),
      ...(elasticsearch !== undefined && { [testElasticsearchVariable]: toUrl(elasticsearch) }),
    };
    console.log(`Seed: ${caseSeed}. Each suite writes its log to ${reportFolder(testInstance)}.`);
    const run = (some: readonly Chosen[], set: EngineSet | undefined, startMs?: number) => {
      const isHeavy = some.some(
        (each) => hasLong(each) && (isAll || !longSuitesInCi.includes(each.suite.name)),
      );
      const testEnv = { ...(!isHeavy && light), ...env, ...variables };
      const instance = openInstance('test', testEnv);
      // A short file that runs beside long ones would get only one node when it is repeated alone.
      const cluster = isHeavy && { [nodeCountVariable]: String(nodes.length) };
      const choices = {
        seed: caseSeed,
        isAll,
        engines: set,
        elasticsearch,
        name,
        env: { ...cluster, ...env },
      };
      const testRun = { instance, env: testEnv, signal, choices, startByMs: startMs };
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
  listNeeded: (chosen: Chosen) => string[],
  mayLeaveOut: boolean,
) {
  const divided = divideByNeeds(wanted, {
    isLinux: hasServers,
    listLacking: (each) => (canInstall() ? [] : listNeeded(each).filter((name) => !isInstalled(name))),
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
function chooseSeed(seed: string | undefined, isAll: boolean): number {
  if (seed === undefined) return isAll ? randomInt(1e9) : usualSeed;
  if (!/^\d{1,9}$/.test(seed))
    throw new ExplainedError(`--seed must be a number of at most 9 digits, not ${seed}`);
  return Number(seed);
}

/** Converts minutes from now to a time of `performance.now()`. */
function toMs(minutes: string): number {
  if (!/^\d{1,4}$/.test(minutes)) throw new ExplainedError(`--minutes must be a number, not ${minutes}`);
  return performance.now() + Number(minutes) * 60_000;
}
