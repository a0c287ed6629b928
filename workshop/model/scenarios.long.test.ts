import { describe, expect, test } from 'bun:test';
import { explore } from './explore.ts';
import { actionNames } from './names.ts';
import { printFault } from './print.ts';
import { modelWithout, ruleNames, rules, rulesWithout } from './rules.ts';
import { scenarios } from './scenarios.ts';

/** Two consecutive seeds take all scenarios. */
const seed = Number(process.env['PLANBASE_TEST_SEED'] ?? 0);
const takesAll = process.env['PLANBASE_TEST_EVERYTHING'] === '1';
/** Enough for every step of a scenario to occur. */
const firstStates = 10_000;

describe('the protocol is correct', () => {
  for (const [i, { name, about, bounds }] of scenarios.entries()) {
    test.skipIf(!takesAll && (i + seed) % 2 === 1)(
      `${name}: ${about}`,
      () => {
        const model = { bounds, rules: rulesWithout() };
        const { atRest, isWhole, fault } = explore(model);
        if (fault !== undefined) throw new Error(`\n${printFault(fault, model)}`);
        expect(isWhole).toBe(true);
        expect(atRest).toBeGreaterThan(1);
      },
      900_000,
    );
  }

  test('the scenarios cover every step of the protocol', () => {
    const taken = new Set<string>();
    for (const { bounds } of scenarios) {
      const outcome = explore({ bounds, rules: rulesWithout() }, { maxStates: firstStates });
      for (const step of outcome.taken.keys()) taken.add(step);
    }
    expect([...taken].sort()).toEqual([...actionNames].sort());
  }, 900_000);
});

describe('the protocol fails without the rule', () => {
  for (const rule of ruleNames) {
    test(rules[rule][0], () => {
      const model = modelWithout(rule);
      const { fault } = explore(model);
      if (fault === undefined) throw new Error('the protocol holds without this rule');
      console.log(`\nWithout this rule: ${rules[rule][0]}\n${printFault(fault, model)}`);
    }, 900_000);
  }
});
