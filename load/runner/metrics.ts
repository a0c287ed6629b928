import { table } from '../../src/lib/terminal/print.ts';
import { InvalidOptions } from './refusals.ts';
import { quantile } from './statistics.ts';

export type MetricType = 'counter' | 'rate' | 'trend';
export type Tags = Readonly<Record<string, string>>;

/** A value of a metric. */
export interface Point {
  readonly metric: string;
  readonly value: number;
  /** Each combination of them is a time series. */
  readonly tags: Tags;
  /** Only written to the output, so it suits IDs. */
  readonly metadata?: Tags;
}

/** A condition at the end of the run, such as `p(99)<100` for `http_req_duration{name:read}`. */
interface Threshold {
  readonly name: string;
  readonly text: string;
  isMet(): boolean;
}

const types = ['trend', 'rate', 'counter'] as const;
const builtIn: Readonly<Record<MetricType, readonly string[]>> = {
  counter: ['dropped_iterations', 'http_reqs', 'iterations'],
  rate: ['checks', 'http_req_failed'],
  trend: ['group_duration', 'http_req_duration', 'iteration_duration'],
};
const operators: Readonly<Record<string, (a: number, b: number) => boolean>> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '==': (a, b) => a === b,
};
/** k6 refuses a threshold on another statistic, except for a counter's `rate`. */
const allowed = { counter: /^count$/, rate: /^rate$/, trend: /^(avg|min|med|max|p\([\d.]+\))$/ };
const printed = {
  counter: ['count'],
  rate: ['rate'],
  trend: ['med', 'p(90)', 'p(95)', 'p(99)', 'max', 'count'],
};
/** k6 warns above this number. */
const maxSeries = 100_000;

/** All metrics of a run. */
export class Metrics {
  /** Called for every value. */
  onPoint: (point: Point) => void = () => {};
  readonly #all: Values[] = [];
  readonly #thresholds: Threshold[] = [];
  readonly #series = new Set<string>();

  constructor() {
    for (const type of types) for (const name of builtIn[type]) this.define(name, type);
  }

  define(name: string, type: MetricType): Values {
    const values = new Values(name, type);
    this.#all.push(values);
    return values;
  }

  /** Adds the thresholds of a script. Throws on invalid ones, and on features that only k6 has. */
  addThresholds(thresholds: Readonly<Record<string, readonly unknown[]>>): void {
    for (const [name, texts] of Object.entries(thresholds)) {
      const metric = this.#all.find((values) => values.name === name.replace(/\{.*/, ''));
      if (metric === undefined)
        throw new InvalidOptions(`This runner has no metric for the threshold of ${name}.`);
      const values = metric.name === name ? metric : this.define(name, metric.type);
      this.#thresholds.push(...texts.map((text) => readThreshold(values, text)));
    }
  }

  add(point: Point): void {
    for (const values of this.#all) if (values.has(point)) values.add(point.value);
    if (this.#series.size <= maxSeries) this.#series.add(point.metric + JSON.stringify(point.tags));
    this.onPoint(point);
  }

  /** Returns a summary for the user, and whether all thresholds are met. */
  summarize(): { readonly text: string; readonly isMet: boolean } {
    const tables = types.map((type) => {
      const rows = this.#all
        .filter((values) => values.type === type)
        .map((values) => [
          values.name,
          ...printed[type].map((statistic) => Number(values.read(statistic).toFixed(3))),
        ]);
      return table([[type === 'trend' ? 'trend (ms)' : type, ...printed[type]], ...rows]);
    });
    const series =
      this.#series.size > maxSeries
        ? 'Warning: more than 100,000 time series, which k6 keeps in memory. Do not use IDs as tags, and tag requests with a name.'
        : `${this.#series.size} time series`;
    const results = this.#thresholds.map(
      ({ name, text, isMet }) => `${isMet() ? 'met   ' : 'MISSED'} ${name}: ${text}`,
    );
    const text = [...tables, series, results.join('\n')].join('\n\n');
    return { text, isMet: this.#thresholds.every(({ isMet }) => isMet()) };
  }
}

function readThreshold(values: Values, text: unknown): Threshold {
  const { name, type } = values;
  const [, statistic = '', operator = '', limit] = /^(\S+?) *([<>=]+) *([\d.]+)$/.exec(String(text)) ?? [];
  const compare = operators[operator];
  if (compare === undefined || !allowed[type].test(statistic))
    throw new InvalidOptions(
      `This runner refuses the threshold ${JSON.stringify(text)} for the ${type} ${name}.`,
    );
  return { name, text: String(text), isMet: () => compare(values.read(statistic), Number(limit)) };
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
    // A value may have colons, as in `group:::create`.
    this.#tags = tags?.split(',').map((tag) => tag.split(/:(.*)/).map((part) => part.trim())) ?? [];
  }

  has({ metric, tags }: Point): boolean {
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
    if (statistic === 'rate' || statistic === 'avg') return sum / length;
    if (statistic === 'count') return this.type === 'counter' ? sum : length;
    const percent = { min: 0, med: 50, max: 100 }[statistic] ?? Number(statistic.slice('p('.length, -1));
    return quantile(this.#values, percent / 100);
  }
}
