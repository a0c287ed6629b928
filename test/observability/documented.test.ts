import { expect, test } from 'bun:test';
import { dashboard } from '../../compose/observability/dashboard.ts';
import { hasQuotes } from '../support/has-quotes.ts';
import { scrape } from '../support/metrics.ts';
import { instance } from '../support/planbase.ts';

const paths = ['docs/reference/metrics.md', ...(hasQuotes ? ['quotes/docs/reference/metrics.md'] : [])];
const pages = await Promise.all(paths.map((path) => Bun.file(path).text()));
const sections = pages
  .flatMap((page) => page.split(/^## /m))
  .filter((section) => section.startsWith('Metrics of '));

/** Each metric with its type, and the title of its section. */
const documented = sections.flatMap((section) => {
  const [title] = section.split('\n', 1);
  const rows = [...section.matchAll(/^\| (`[^|]*`) \| (\w+) \|/gm)];
  return rows.flatMap(([, names = '', type = '']) =>
    [...names.matchAll(/`([^`]+)`/g)].map(([, name = '']) => ({ title, name, type })),
  );
});
const names = documented.map(({ name }) => name);

test.each(['alerts.yml', 'dashboard.json'])(
  'all metrics in compose/observability/%s are documented',
  async (file) => {
    const text = await Bun.file(`compose/observability/${file}`).text();
    const used = new Set(text.match(/\b(?:planbase|process)_[a-z_]+/g));
    expect([...used].filter((name) => !names.includes(name.replace(/_bucket$/, '')))).toEqual([]);
    expect(used.size).toBeGreaterThan(10);
  },
);

test('the dashboard is the generated one', async () => {
  expect(await Bun.file('compose/observability/dashboard.json').json()).toEqual(dashboard);
});

const { ports } = instance;
const pauses = 'relay and consumers';

test.each([
  ['api', ['the API'], ports.api],
  ['relay', ['the relay', 'the sweeping relay', pauses], ports.relayHealth],
  ['search-consumer', ['consumers', 'search consumers', pauses], ports.searchConsumer1Health],
  ['history-consumer', ['consumers', pauses], ports.historyConsumerHealth],
] as const)('docs/reference/metrics.md lists the metrics of %s', async (_role, subjects, port) => {
  const expected = ['all processes', ...subjects].flatMap((of) =>
    documented.filter(({ title }) => title === `Metrics of ${of}`),
  );
  const { types } = await scrape(`http://127.0.0.1:${port}`);
  expect([...types].sort()).toEqual(expected.map(({ name, type }) => [name, type]).sort());
});

test('no metric is documented twice', () => {
  expect(names).toEqual([...new Set(names)]);
});
