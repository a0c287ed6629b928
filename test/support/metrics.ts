import { expect } from 'bun:test';

/** The metrics of a process. */
export interface Scraped {
  /** Metric → type, including metrics without samples. */
  readonly types: ReadonlyMap<string, string>;
  /**
   * Returns the sum of all samples with these labels; undefined if there are none. Names of histograms need their
   * suffix.
   */
  value(name: string, labels?: Readonly<Record<string, string>>): number | undefined;
}

const samplePattern = /^([a-z0-9_]+)(?:\{(.*)\})? (\S+)$/;
const labelPattern = /([a-z_]+)="((?:[^"\\]|\\.)*)"/g;

/** Scrapes a process. Throws if a line is not in the Prometheus format. */
export async function scrape(url: string): Promise<Scraped> {
  const response = await fetch(`${url}/metrics`);
  expect([response.status, response.headers.get('content-type')]).toEqual([200, 'text/plain; version=0.0.4']);
  const types = new Map<string, string>();
  const samples: { name: string; labels: Record<string, string>; value: number }[] = [];
  for (const line of (await response.text()).trimEnd().split('\n')) {
    const [, typed, type] = /^# TYPE (\S+) (counter|gauge|histogram)$/.exec(line) ?? [];
    if (typed !== undefined && type !== undefined) types.set(typed, type);
    else if (line !== '' && !/^# HELP \S+ \S/.test(line)) {
      const [, name, labels = '', value] = samplePattern.exec(line) ?? [];
      if (name === undefined || value === undefined) throw new Error(`not a sample: ${line}`);
      const pairs = [...labels.matchAll(labelPattern)].map(([, label = '', text = '']) => [label, text]);
      samples.push({
        name,
        labels: Object.fromEntries(pairs),
        value: Number(value.replace('Inf', 'Infinity')),
      });
    }
  }
  return {
    types,
    value(name, labels = {}) {
      const found = samples.filter(
        (sample) =>
          sample.name === name &&
          Object.entries(labels).every(([label, text]) => sample.labels[label] === text),
      );
      return found.length === 0 ? undefined : found.reduce((sum, { value }) => sum + value, 0);
    },
  };
}
