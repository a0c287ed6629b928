import { Glob } from 'bun';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { type Suite, suites } from '../suites.ts';
import type { Tool } from '../tools/tool.ts';
import { longSuitesInCi, repetitiveFiles } from './ci.ts';

/** A suite and the files to run. */
export interface Chosen {
  readonly suite: Suite;
  /** Test files, relative to the project; empty for a suite that is a command. */
  readonly files: readonly string[];
  /** Whether these are long tests that were not named. */
  readonly isExtra: boolean;
  /** Name of the newer engines that it runs on; undefined for Debian's. */
  readonly engines?: string;
  /** Whether the store qualifies every key, as if another organization had all IDs. */
  readonly hasQualifiedKeys?: boolean;
}

/**
 * What runs without operands. Each scope includes the previous one.
 *
 * - `default`: what fits in five minutes.
 * - `ci`: also the files `*.ci.test.ts`, and then the long tests of the `longSuitesInCi`, without the
 *   `repetitiveFiles`.
 * - `all`: every suite and file.
 */
export type Scope = 'default' | 'ci' | 'all';

const suiteNames = suites.map(({ name }) => name);

const isForCi = (file: string): boolean => file.endsWith('.ci.test.ts');

const isInScope: Record<Scope, (file: string) => boolean> = {
  default: (file) => !isForCi(file),
  ci: (file) => !repetitiveFiles.includes(file),
  all: () => true,
};

/**
 * Chooses suites by operands, which are names of suites or test files, or else by the scope. Throws an ExplainedError for an
 * unknown operand.
 *
 * @param root folder of the project
 */
export function chooseSuites(operands: readonly string[], scope: Scope, root: string): Chosen[] {
  if (operands.length === 0) {
    const choose = (isExtra: boolean) =>
      suites
        .map((suite) => {
          const isChosen = (file: string) => (suite.long === true || isLong(file)) === isExtra;
          return { suite, files: listFiles(suite, root).filter(isInScope[scope]).filter(isChosen), isExtra };
        })
        .filter(({ suite, files }) =>
          'command' in suite.runs ? (suite.long === true) === isExtra : files.length > 0,
        );
    if (scope === 'default') return choose(false);
    const long = choose(true).filter(({ suite }) => scope === 'all' || longSuitesInCi.includes(suite.name));
    return [...choose(false), ...long.map(takeLongLock)];
  }
  const wanted = operands.map((operand) => operand.replace(/^\.\//, '').replace(/:\d+$/, ''));
  const chosen = suites
    .map((suite) => {
      const files = listFiles(suite, root);
      return {
        suite,
        files: wanted.includes(suite.name) ? files : files.filter((file) => wanted.includes(file)),
        isExtra: false,
      };
    })
    .filter(({ suite, files }) => wanted.includes(suite.name) || files.length > 0);
  const known = new Set(chosen.flatMap(({ suite, files }) => [suite.name, ...files]));
  const unknown = wanted.filter((operand) => !known.has(operand));
  if (unknown.length > 0) {
    const names = suiteNames.join(', ');
    throw new ExplainedError(`${unknown.join(', ')} is neither a suite nor a test file. Suites: ${names}.`);
  }
  // Without a file, Bun would run every test of the project.
  const empty = chosen.find(({ suite, files }) => 'tests' in suite.runs && files.length === 0);
  if (empty !== undefined)
    throw new ExplainedError(
      `The suite ${empty.suite.name} has only tests of quotes, and the folder quotes/ is missing.`,
    );
  return chosen.map(takeLongLock);
}

function takeLongLock(chosen: Chosen): Chosen {
  const { suite } = chosen;
  return suite.longLock && hasLong(chosen)
    ? { ...chosen, suite: { ...suite, lock: suite.longLock } }
    : chosen;
}

/** Removes the suite of `--without`. Throws an ExplainedError for an unknown name. */
export function leaveOut(chosen: readonly Chosen[], name: string | undefined): Chosen[] {
  if (name !== undefined && !suiteNames.includes(name))
    throw new ExplainedError(`--without must name a suite, not ${name}. Suites: ${suiteNames.join(', ')}.`);
  return chosen.filter(({ suite }) => suite.name !== name);
}

/** Tells the runs of a suite apart, as in `docs (long)`, `store on valkey-9`, or `api with qualified keys`. */
export function toTitle({ suite, isExtra, engines, hasQualifiedKeys }: Chosen): string {
  return [
    isExtra && !suite.long ? `${suite.name} (long)` : suite.name,
    ...(engines === undefined ? [] : [`on ${engines}`]),
    ...(hasQualifiedKeys ? ['with qualified keys'] : []),
  ].join(' ');
}

const isLong = (file: string): boolean => file.endsWith('.long.test.ts');

/** Whether a file's name lets it take part in the default run. */
export const isDefaultFile = (file: string): boolean => !isForCi(file) && !isLong(file);

/** Whether the suite or one of its files is long. */
export function hasLong({ suite, files }: Chosen): boolean {
  return suite.long === true || files.some(isLong);
}

/** Returns the tools that the chosen files need. */
export function listTools(chosen: Chosen): Tool[] {
  const { tools = [], ciTools = [], longTools = [] } = chosen.suite;
  return [...tools, ...(chosen.files.some(isForCi) ? ciTools : []), ...(hasLong(chosen) ? longTools : [])];
}

/** A folder inside a suite's folder may be another suite's, as `workshop/model` is. */
function listFiles({ runs }: Suite, root: string): string[] {
  if ('command' in runs) return [];
  const allFolders = suites.flatMap((suite) => ('tests' in suite.runs ? suite.runs.tests : []));
  return runs.tests.flatMap((folder) => {
    const innerFolders = allFolders.filter((other) => other.startsWith(`${folder}/`));
    return [...new Glob(`${folder}/**/*.test.ts`).scanSync({ cwd: root })]
      .filter((file) => !innerFolders.some((inner) => file.startsWith(`${inner}/`)))
      .sort();
  });
}
