import { geckodriver, kubernetes } from './tools/conda.ts';
import { containers, debian12, debian13 } from './tools/debian.ts';
import { engines } from './tools/engines.ts';
import { jsonSchemaSuite } from './tools/json-schema-suite.ts';
import { keycloak } from './tools/keycloak.ts';
import { newman } from './tools/newman.ts';
import { oasdiff } from './tools/oasdiff.ts';
import { openapiGenerator } from './tools/openapi-generator.ts';
import { python } from './tools/python.ts';
import { searchClients } from './tools/search-clients.ts';
import type { Tool } from './tools/tool.ts';

/**
 * Decides when a suite runs. Suites of one lane run one after the other.
 *
 * 1. `engines`: may stop the engines of the instance, or need them without other plans.
 * 2. `instance` and `stacks`, at the same time: both take equally long.
 * 3. `alone`: nothing else runs.
 *
 * Suites of the lane `background` run during 1 and 2, because they do not depend on Elasticsearch and RabbitMQ. Those
 * with and without engines run at the same time. The lane `late` needs no engines, and follows those with engines, which
 * end first.
 */
export type Lane = 'engines' | 'instance' | 'stacks' | 'background' | 'late' | 'alone';

/** One group of checks of ./dev test. */
export interface Suite {
  readonly name: string;
  /** A command counts as one check. `tests` are folders of test files, whose tests are counted one by one. */
  readonly runs: { readonly command: readonly string[] } | { readonly tests: readonly string[] };
  /** How long it should take on two cores, next to other suites and with its `*.ci.test.ts` files. A longer run is reported, and stopped only after several times as long. */
  readonly budgetS: number;
  /** Whether it runs against the test instance, whose addresses are in the environment. */
  readonly needsEngines: boolean;
  readonly lane: Lane;
  /** Whether all its tests are long, like the files `*.long.test.ts`. See `Scope` for when they run. */
  readonly long?: boolean;
  /** Whether `--newer-engines` repeats it on each set of those. */
  readonly isRepeated?: boolean;
  /** Further programs that it needs. Missing ones are installed before any suite runs. */
  readonly programs?: readonly string[];
  /** Further tools that are not in package.json; installed before it runs, outside of its budget. */
  readonly tools?: readonly Tool[];
  /** Tools that only its `*.ci.test.ts` files need. */
  readonly ciTools?: readonly Tool[];
  /** Tools that only its long files need. */
  readonly longTools?: readonly Tool[];
  /** Whether a tool comes from conda-forge. Without micromamba, the suite is skipped unless it is named. */
  readonly needsMicromamba?: boolean;
}

type More = Partial<
  Pick<
    Suite,
    'lane' | 'long' | 'isRepeated' | 'programs' | 'tools' | 'ciTools' | 'longTools' | 'needsMicromamba'
  >
>;

const command = (name: string, budgetS: number, words: readonly string[], more: More = {}): Suite => {
  return { name, runs: { command: words }, budgetS, needsEngines: false, lane: 'background', ...more };
};

const tests = (name: string, budgetS: number, folders: readonly string[], more: More = {}): Suite => {
  return { name, runs: { tests: folders }, budgetS, needsEngines: false, lane: 'background', ...more };
};

/** A suite with its tests in `test/<name>` that uses the engines of the test instance. */
const onEngines = (name: string, budgetS: number, more: More = {}): Suite => {
  return { name, runs: { tests: [`test/${name}`] }, budgetS, needsEngines: true, lane: 'engines', ...more };
};

/** The suites in the order in which they run. */
export const suites: readonly Suite[] = [
  command('format+lint', 30, ['node_modules/.bin/biome', 'check', '--error-on-warnings', '.']),
  command('types', 30, ['npm', 'run', '--silent', 'types']),
  command('arrows', 30, ['npm', 'run', '--silent', 'arrows']),
  command('generated', 30, ['bun', 'workshop/check-generated.ts']),
  tests('contract', 60, ['test/contract'], { ciTools: [oasdiff] }),
  tests(
    'unit',
    300,
    ['src', 'insurance', 'web', 'generator', 'local', 'cli', 'workshop', 'load', 'packages'],
    {
      tools: [jsonSchemaSuite],
      programs: ['openssl', 'git'],
    },
  ),
  tests('patterns', 90, ['test/patterns']),
  tests('published', 1_200, ['test/published'], { lane: 'late', programs: ['chromium'] }),
  tests('model', 240, ['workshop/model'], { long: true }),
  // It starts its own Redis, which is installed with the other engines.
  onEngines('store', 120, { lane: 'background', isRepeated: true }),
  // It needs an index without other plans.
  onEngines('main-job', 60, { isRepeated: true }),
  onEngines('engine-faults', 540, { programs: ['chromium'], long: true }),
  onEngines('search', 300, { lane: 'stacks' }),
  onEngines('plan-search', 60, { lane: 'stacks' }),
  onEngines('crash-points', 400, { lane: 'stacks', long: true }),
  onEngines('self-repair', 90, { lane: 'stacks' }),
  onEngines('rebuild', 210, { lane: 'stacks' }),
  onEngines('stateful', 180 + 5 * Number(process.env['PLANBASE_TEST_SEEDS'] ?? 0), { lane: 'stacks' }),
  onEngines('audit', 60, { lane: 'instance' }),
  onEngines('messages', 90, { lane: 'instance', isRepeated: true }),
  onEngines('identity', 180, { lane: 'stacks', programs: ['unzip'] }),
  onEngines('operations', 240, { lane: 'stacks', long: true }),
  onEngines('durability', 180, { lane: 'instance' }),
  onEngines('upgrade', 420, { lane: 'stacks', programs: ['git'] }),
  onEngines('projections', 60, { lane: 'instance' }),
  onEngines('api', 480, { lane: 'instance', programs: ['nginx'] }),
  onEngines('observability', 60, { lane: 'instance', programs: ['curl'] }),
  // Its API processes use their own Redis servers and the instance's issuer.
  onEngines('cache', 60, { lane: 'background' }),
  // As `cache`.
  onEngines('properties', 60, { lane: 'background' }),
  onEngines('extremes', 120, { lane: 'instance' }),
  onEngines('docs', 90, { lane: 'instance', programs: ['chromium'] }),
  onEngines('explorer', 480, { lane: 'instance', programs: ['chromium'], long: true }),
  onEngines('same-answers', 60, { lane: 'instance', programs: ['chromium'] }),
  onEngines('clients', 120, {
    lane: 'instance',
    programs: ['chromium', 'jq', 'python3'],
    longTools: [newman, searchClients],
  }),
  {
    ...onEngines('released-clients', 240, {
      lane: 'instance',
      tools: [python, openapiGenerator],
      long: true,
    }),
    runs: { tests: ['contracts/released'] },
  },
  onEngines('sign-in', 240, { lane: 'stacks', programs: ['chromium', 'java'], tools: [keycloak] }),
  onEngines('pacts', 60, { lane: 'instance' }),
  onEngines('load', 60, { lane: 'instance' }),
  onEngines('fuzz', 240, { lane: 'alone', tools: [python], long: true }),
  onEngines('browsers', 150, {
    lane: 'alone',
    programs: ['chromium', 'chromedriver', 'firefox-esr', 'WebKitWebDriver', 'Xvfb', 'pdfinfo'],
    tools: [geckodriver],
    needsMicromamba: true,
  }),
  onEngines('evolution', 120, { lane: 'alone' }),
  onEngines('chart', 180, {
    lane: 'alone',
    programs: ['openssl'],
    tools: [kubernetes],
    needsMicromamba: true,
  }),
  // As `cache`.
  onEngines('bulk-load', 240, { lane: 'background', long: true }),
  onEngines('fairness', 480, { lane: 'alone', long: true }),
  // It starts its own instance with `./dev up`, as a reader does.
  tests('tutorial', 60, ['test/tutorial'], { tools: [engines], programs: ['curl', 'jq'], lane: 'alone' }),
  // It starts its own instance, whose roles reach the engines through proxies that can be cut.
  command('chaos', 300, ['bun', 'workshop/main.ts', 'chaos', '--minutes', '3', '--empty-redis'], {
    tools: [engines],
    lane: 'alone',
    long: true,
  }),
  // The same for a Redis with replicas.
  command('failover', 300, ['bun', 'workshop/main.ts', 'chaos', '--minutes', '2', '--replicas'], {
    tools: [engines],
    lane: 'alone',
    long: true,
  }),
  tests('package', 240, ['test/package'], { tools: [engines], lane: 'alone', long: true }),
  // It installs the engines anew, in a root file system of each release.
  tests('first-run', 400, ['test/first-run'], { tools: [debian12, debian13], lane: 'alone', long: true }),
  // It runs its own Docker Engine, whose images have the same Elasticsearch as the instances.
  tests('containers', 900, ['test/containers'], {
    tools: [engines, containers, python],
    lane: 'alone',
    long: true,
  }),
];
