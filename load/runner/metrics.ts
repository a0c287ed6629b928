import { quantile } from '../../bench/harness/statistics.ts';
import { table } from '../../src/terminal/print.ts';

export type MetricType = 'counter' | 'rate' | 'trend';
export type Tags = Readonly<Record<string, string>>;

/** A condition at the end of the run, such as `p(99)<100` for `http_req_duration{name:read}`. */
interface Threshold {
  readonly name: string;
  readonly text: string;
  readonly statistic: string;
  isMet(value: number): boolean;
}

const operators: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '>': (a, b) => a > b,
  '==': (a, b) => a === b,
};
const statistics = {
  counter: ['count'],
  rate: ['rate'],
  trend: ['med', 'p(90)', 'p(95)', 'p(99)', 'max', 'count'],
};

/** All metrics of a run. */
export class Metrics {
  /** Called for every value. */
  onPoint: (metric: string, value: number, tags: Tags) => void = () => {};
  readonly #all: Values[] = [];
  readonly #thresholds: Threshold[] = [];

  define(name: string, type: MetricType): void {
    this.#all.push(new Values(name, type));
  }

  /** Adds the thresholds of a script. Throws on invalid ones, and on features that only k6 has. */
  addThresholds(thresholds: Readonly<Record<string, readonly unknown[]>>): void {
    for (const [name, texts] of Object.entries(thresholds)) {
      const metric = this.#all.find((values) => values.name === name.replace(/\{.*/, ''));
      if (metric === undefined) throw new Error(`The threshold of ${name} has no such metric.`);
      if (metric.name !== name) this.define(name, metric.type);
      this.#thresholds.push(...texts.map((text) => readThreshold(name, text)));
    }
  }

  add(metric: string, value: number, tags: Tags = {}): void {
    for (const values of this.#all) if (values.has(metric, tags)) values.add(value);
    this.onPoint(metric, value, tags);
  }

  /** Returns a summary for the user, and whether all thresholds are met. */
  summarize(): { readonly text: string; readonly isMet: boolean } {
    const results = this.#thresholds.map(({ name, text, statistic, isMet }) => {
      const isOk = isMet(this.#all.find((values) => values.name === name)?.read(statistic) ?? Number.NaN);
      return { isOk, line: `${isOk ? 'met   ' : 'MISSED'} ${name}: ${text}` };
    });
    const tables = (['trend', 'rate', 'counter'] as const).map((type) => {
      const rows = this.#all
        .filter((values) => values.type === type)
        .map((values) => [
          values.name,
          ...statistics[type].map((statistic) => Number(values.read(statistic).toFixed(3))),
        ]);
      return table([[type === 'trend' ? 'trend (ms)' : type, ...statistics[type]], ...rows]);
    });
    const text = [...tables, results.map(({ line }) => line).join('\n')].join('\n\n');
    return { text, isMet: results.every(({ isOk }) => isOk) };
  }
}

function readThreshold(name: string, text: unknown): Threshold {
  const [, statistic = '', operator = '', limit] =
    /^(rate|count|med|max|p\([\d.]+\)) *([<>=]+) *([\d.]+)$/.exec(String(text)) ?? [];
  const compare = operators[operator];
  if (compare === undefined) {
    throw new Error(`This runner does not know the threshold ${name}: ${JSON.stringify(text)}. k6 may.`);
  }
  return { name, text: String(text), statistic, isMet: (value) => compare(value, Number(limit)) };
}

/** The values of a metric, or of its part with certain tags, such as `http_req_duration{name:read}`. */
class Values {
  readonly name: string;
  readonly type: MetricType;
  readonly #metric: string;
  readonly #tags: readonly string[][];
  readonly #values: number[] = [];

  constructor(name: string, type: MetricType) {
    this.name = name;
    this.type = type;
    const [metric = '', tags] = name.split(/[{}]/);
    this.#metric = metric;
    this.#tags = tags?.split(',').map((tag) => tag.split(':')) ?? [];
  }

  has(metric: string, tags: Tags): boolean {
    return metric === this.#metric && this.#tags.every(([name = '', value]) => tags[name] === value);
  }

  add(value: number): void {
    this.#values.push(value);
  }

  /** Returns a statistic by its name in k6. */
  read(statistic: string): number {
    const { length } = this.#values;
    if (length === 0) return 0;
    const sum = this.#values.reduce((total, value) => total + value, 0);
    if (statistic === 'rate') return sum / length;
    if (statistic === 'count') return this.type === 'counter' ? sum : length;
    const percent = { med: 50, max: 100 }[statistic] ?? Number(statistic.slice('p('.length, -1));
    return quantile(this.#values, percent / 100);
  }
}
