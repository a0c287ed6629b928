/** Reads the chart's rules. The suite `containers` runs them with promtool. */
import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { parse } from 'yaml';
import { makeFolder } from '../support/at-end.ts';
import { renderAlerts } from './alerts.ts';

const { rules, label } = await renderAlerts(makeFolder(), 'production', 'plans');
const listRules = ({ groups }) => groups.flatMap((group) => group.rules);

test("the rules are Compose's, and their metrics and alerts have the installation's label", () => {
  expect(label).toBe('installation="production/plans"');
  const unselect = (expr: string) => expr.replaceAll(`{${label}}`, '').replaceAll(`${label},`, '');
  const originals = listRules(parse(readFileSync('compose/observability/alerts.yml', 'utf8')));
  expect(listRules(rules).map((rule) => ({ ...rule, expr: unselect(rule.expr) }))).toEqual(
    originals.map((rule) => ({ ...rule, labels: { ...rule.labels, installation: 'production/plans' } })),
  );
});

test('every metric in a rule is selected by its installation', () => {
  for (const { expr } of listRules(rules)) {
    // Without selected metrics, grouping, functions, numbers, and durations, only operators may remain.
    const rest = expr
      .replaceAll(new RegExp(`\\w+\\{${RegExp.escape(label)}.*?\\}`, 'g'), '')
      .replaceAll(/\w+ by \(.*?\)|\w+\(|\b\d\w*/g, '');
    expect(rest.replaceAll(/\b(and|or|offset)\b/g, ''), expr).not.toMatch(/\w/);
  }
});
