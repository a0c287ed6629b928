import { randomInt } from 'node:crypto';
import { openInstance } from '../../local/instance.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { usualSeed } from '../../test/support/seed.ts';
import { longSuitesInCi } from '../suites/ci.ts';
import { pickChoosingVariables } from '../suites/repeat.ts';
import { beginRecord, findRunToResume, type Selection } from '../suites/run-record.ts';
import { suites } from '../suites.ts';
import { type EngineSet, engineSets } from '../tools/newer-engines.ts';

const repeatedNames = suites.filter(({ isRepeated }) => isRepeated).map(({ name }) => name);
const qualifiedNames = suites.filter((suite) => suite.isRepeatedWithQualifiedKeys).map(({ name }) => name);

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
        text: `Also run the *.ci.test.ts files and the long tests of ${longSuitesInCi.join(', ')}, but not the repetitive ones, as CI does. The chart suite needs micromamba.`,
      },
      all: {
        text: 'The release check: every suite and file, every case instead of a sample, and --newer-engines if micromamba is installed.',
      },
      resume: {
        text: 'Continue the latest run that has not passed, with its options and seed, and without the suites that have passed. Other options and operands say which run. The working tree must be unchanged.',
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
      'qualified-keys': {
        text: `Store every plan as if another organization had its IDs. --all repeats the default tests of ${qualifiedNames.join(', ')} in this way.`,
      },
      elasticsearch: { value: 'URL', text: 'Use this Elasticsearch, which must have no indices.' },
    },
    exitCodes: '1 if anything failed.',
    examples: [
      'test',
      'test --ci',
      'test --all',
      'test --all --resume',
      'test --all --list',
      'test contract unit',
      'test --engines valkey-9 store',
      "test test/api/writes.test.ts --name 'a plan'",
    ],
  },
  async ({ values, operands, env }) => {
    const selection: Selection = {
      operands,
      options: {
        scope: values.all ? 'all' : values.ci ? 'ci' : undefined,
        hasNewerEngines: values['newer-engines'] || undefined,
        hasQualifiedKeys: values['qualified-keys'] || undefined,
        without: values.without,
        seed: values.seed === undefined ? undefined : toSeed(values.seed),
        name: values.name,
        engines: values.engines === undefined ? undefined : toEngineSet(values.engines),
        elasticsearch: values.elasticsearch === undefined ? undefined : toUrl(values.elasticsearch),
      },
      variables: pickChoosingVariables(env),
    };
    const startByMs = values.minutes === undefined ? Number.POSITIVE_INFINITY : toMs(values.minutes);
    const instance = openInstance('test', env);
    const seed = selection.options.seed ?? (values.all ? randomInt(1e9) : usualSeed);
    const record = values.resume
      ? findRunToResume(instance, selection)
      : beginRecord(instance, selection, seed);
    // `./dev help` loads this file without the development tools.
    const { listRun, performRun } = await import('../suites/perform-run.ts');
    if (!values.list) return performRun(record, { instance, env, startByMs, isResumed: values.resume });
    console.log(listRun(record, instance, env));
    return 0;
  },
);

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
function toSeed(seed: string): number {
  if (!/^\d{1,9}$/.test(seed))
    throw new ExplainedError(`--seed must be a number of at most 9 digits, not ${seed}`);
  return Number(seed);
}

/** Converts minutes from now to a time of `performance.now()`. */
function toMs(minutes: string): number {
  if (!/^\d{1,4}$/.test(minutes)) throw new ExplainedError(`--minutes must be a number, not ${minutes}`);
  return performance.now() + Number(minutes) * 60_000;
}
