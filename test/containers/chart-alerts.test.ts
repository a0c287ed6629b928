/** Runs the cases of alerts.test.yml on the chart's rules, with three installations in one Prometheus. */
import { afterAll, beforeAll, expect, test } from 'bun:test';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { renderAlerts } from '../chart/alerts.ts';
import { makeFolder } from '../support/at-end.ts';
import { type Engine, startEngine } from './engine.ts';
import { tar } from './installation.ts';

const home = makeFolder();
// This schema reads every value as text. Another would take the series 0x20 for the number 32.
const cases = parse(readFileSync('compose/observability/alerts.test.yml', 'utf8'), { schema: 'failsafe' });
const production = await renderAlerts(home, 'production', 'planbase');
const others = [
  await renderAlerts(home, 'staging', 'planbase'),
  await renderAlerts(home, 'production', 'preview'),
];
/** Its root file system has promtool. */
let engine: Engine;

beforeAll(async () => {
  engine = await startEngine(tar);
});
afterAll(() => engine?.stop());

function save(path: string, content: object): string {
  writeFileSync(join(engine.root, path), stringify(content));
  return path;
}

const addLabel = (series: string, label: string) =>
  series.includes('{') ? series.replace('{', `{${label},`) : `${series}{${label}}`;
const toInput = ({ input_series }, { label }) =>
  input_series.map(({ series, values }) => ({ series: addLabel(series, label), values }));

test('each alert fires for the installation that has the fault, and not for healthy ones beside it', async () => {
  const healthy = cases.tests.at(-1);
  expect(healthy.promql_expr_test).toMatchObject([{ expr: 'ALERTS', exp_samples: [] }]);
  const tests = cases.tests.map((faulty) => ({
    ...faulty,
    input_series: [...toInput(faulty, production), ...others.flatMap((other) => toInput(healthy, other))],
    promql_expr_test: faulty.promql_expr_test.map((check) => ({
      ...check,
      exp_samples: check.exp_samples.map(({ labels, value }) => ({
        labels: addLabel(labels, production.label),
        value: Number(value),
      })),
    })),
  }));
  const files = [production, ...others].map(({ rules }, index) => save(`/tmp/rules-${index}.yml`, rules));
  const path = save('/tmp/alerts.test.yml', { ...cases, rule_files: files, tests });
  expect(await engine.run(['promtool', 'test', 'rules', path])).toContain('SUCCESS');
});
