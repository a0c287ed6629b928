/**
 * Explores the protocol from the command line; see workshop/model/README.md.
 *
 *   bun workshop/model/main.ts                                         all scenarios
 *   bun workshop/model/main.ts --scenario history                      one scenario
 *   bun workshop/model/main.ts --scenario rebuild --commits 3          one scenario with other bounds
 *   bun workshop/model/main.ts --plans 2 --commits 4 --consumers 2     your own bounds; all others are minimal
 *   bun workshop/model/main.ts --scenario history --without failedStopsTrim
 *   bun workshop/model/main.ts --list                                  scenarios, bounds and rules
 *   bun workshop/model/main.ts --tables                                the size of each scenario, and the fault without each rule
 */
import { parseArgs } from 'node:util';
import { type Bounds, minimal } from './bounds.ts';
import { explore } from './explore.ts';
import { printFault } from './print.ts';
import { ruleNames, rules, rulesWithout } from './rules.ts';
import { type Scenario, scenarios } from './scenarios.ts';
import { tables } from './tables.ts';

// Object.keys loses the type of the keys.
const boundNames = Object.keys(minimal) as (keyof Bounds)[];

const options = {
  list: { type: 'boolean' },
  tables: { type: 'boolean' },
  scenario: { type: 'string' },
  without: { type: 'string', multiple: true },
  'max-states': { type: 'string' },
  ...Object.fromEntries(boundNames.map((name) => [name, { type: isFlag(name) ? 'boolean' : 'string' }])),
} as const;
const values = parsed();
const given = new Map(Object.entries(values));

function isFlag(name: keyof Bounds): boolean {
  return typeof minimal[name] === 'boolean';
}

function parsed() {
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    // An unknown option, or a flag with a value.
    return fail(`${error instanceof Error ? error.message : error}; see --list.`);
  }
}

/** Overrides bounds with those of the command line. */
function boundsOver(base: Bounds): Bounds {
  const named = boundNames.flatMap((name) => {
    const value = given.get(name);
    if (value === undefined) return [];
    return [[name, isFlag(name) || wholeNumber(name, value)] as const];
  });
  // Object.fromEntries loses the types.
  return { ...base, ...Object.fromEntries(named) } as Bounds;
}

function wholeNumber(name: string, value: unknown): number {
  const number = Number(value);
  if (!Number.isSafeInteger(number) || number < 0) fail(`--${name} must be a whole number`);
  return number;
}

function fail(reason: string): never {
  console.error(reason);
  process.exit(2);
}

function chosen(): Scenario[] {
  const isOwn = boundNames.some((name) => given.has(name));
  if (values.scenario === undefined) {
    if (!isOwn) return [...scenarios];
    return [{ name: 'custom', about: '', bounds: boundsOver(minimal) }];
  }
  const scenario = scenarios.find(({ name }) => name === values.scenario);
  if (scenario === undefined) fail(`There is no scenario ${values.scenario}; see --list.`);
  return [{ ...scenario, bounds: boundsOver(scenario.bounds) }];
}

function list(): void {
  console.log('Scenarios:');
  for (const { name, about } of scenarios) console.log(`  ${name.padEnd(28)} ${about}`);
  console.log('\nBounds, with their defaults:');
  for (const name of boundNames) console.log(`  --${name.padEnd(26)} ${minimal[name]}`);
  console.log('\nRules:');
  for (const rule of ruleNames) console.log(`  ${rule.padEnd(28)} ${rules[rule][0]}`);
}

function run({ name, bounds }: Scenario): boolean {
  const without = ruleNames.filter((rule) => values.without?.includes(rule));
  const model = { bounds, rules: rulesWithout(...without) };
  const beginMs = performance.now();
  const tookS = (): string => ((performance.now() - beginMs) / 1000).toFixed(1);
  const max = values['max-states'];
  const { states, steps, depth, atRest, isWhole, fault } = explore(model, {
    maxStates: max === undefined ? Number.POSITIVE_INFINITY : wholeNumber('max-states', max),
    onProgress: (states, waiting, depth) => {
      if (states > 1)
        console.error(`… ${states} states, ${waiting} waiting, ${depth} steps deep, ${tookS()} s`);
    },
  });
  const end = fault !== undefined ? 'BROKEN' : isWhole ? 'holds' : 'not all seen';
  const counts = `${states} states, ${steps} steps, ${depth} deep, ${atRest} at rest`;
  console.log(`${name}: ${end}; ${counts}, ${tookS()} s`);
  if (fault !== undefined) console.log(printFault(fault, model));
  return fault === undefined;
}

const unknown = values.without?.filter((name) => !ruleNames.some((rule) => rule === name)) ?? [];
if (unknown.length > 0) fail(`There is no rule ${unknown.join(', ')}; see --list.`);
if (values.list) {
  list();
} else if (values.tables) {
  console.log(tables());
} else {
  const inFlight = chosen().map(run);
  process.exit(inFlight.every(Boolean) ? 0 : 1);
}
