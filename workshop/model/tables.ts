import { explore } from './explore.ts';
import { modelWithout, ruleNames, rules, rulesWithout } from './rules.ts';
import { scenarios } from './scenarios.ts';

/** Returns a table of the scenarios with their sizes, and one of the rules with the shortest trace to a fault. */
export function tables(): string {
  const worlds = scenarios.map(({ name, about, bounds }) => {
    const { states, steps } = explore({ bounds, rules: rulesWithout() });
    return `| ${name} | ${about} | ${states} | ${steps} |`;
  });
  const necessary = ruleNames.map((rule) => {
    const { fault } = explore(modelWithout(rule));
    if (fault === undefined) return `| \`${rule}\` | holds without it |`;
    return `| \`${rule}\` | ${rules[rule].join(' | ')} | ${fault.path.length - 1} | ${fault.what} |`;
  });
  return [
    '| scenario | what happens | states | steps |',
    '|---|---|--:|--:|',
    ...worlds,
    '',
    '| rule | meaning | scenario | steps | fault without it |',
    '|---|---|---|--:|---|',
    ...necessary,
  ].join('\n');
}
