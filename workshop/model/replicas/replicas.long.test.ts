import { expect, test } from 'bun:test';
import { explore } from './explore.ts';
import { rules } from './steps.ts';

test.each([
  { maxWrites: 2, hasSlowDisks: true },
  { maxWrites: 3, hasSlowDisks: false },
])(
  'three servers lose no confirmed write: %j',
  (model) => {
    const { states, loss } = explore(model);
    expect(loss).toBeUndefined();
    expect(states).toBeGreaterThan(100_000);
  },
  900_000,
);

test.each(Object.entries(rules).map(([without, rule]) => ({ without, rule })))(
  'a write is lost without the rule that $rule',
  ({ without, rule }) => {
    const { loss } = explore({ maxWrites: 2, hasSlowDisks: true, without });
    console.log(`\nWithout the rule that ${rule}:\n  ${loss?.join('\n  ')}`);
    expect(loss).toBeDefined();
  },
  900_000,
);
