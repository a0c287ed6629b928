import { describe, expect, test } from 'bun:test';
import { milliseconds } from './durations.ts';
import { Metrics } from './metrics.ts';
import { type Arrivals, type Loops, readOptions } from './options.ts';
import { countDue, runScenario } from './scenarios.ts';

/** Runs a scenario and returns the numbers of its iterations, and how many ran at the same time. */
async function run(executor: Arrivals | Loops) {
  const numbers: number[] = [];
  const seen = { running: 0, maxRunning: 0, dropped: 0, addedVus: 0 };
  async function iterate(number: number) {
    numbers.push(number);
    seen.running += 1;
    seen.maxRunning = Math.max(seen.maxRunning, seen.running);
    await Bun.sleep(10);
    seen.running -= 1;
  }
  await runScenario(executor, {
    vus: Array.from({ length: executor.vus }, () => iterate),
    async startVu() {
      seen.addedVus += 1;
      return iterate;
    },
    onDropped() {
      seen.dropped += 1;
    },
    signal: new AbortController().signal,
  });
  return { numbers, ...seen };
}

const countTo = (end: number) => Array.from({ length: end }, (_, number) => number);

describe('scenarios', () => {
  test('a constant rate drops the iterations that find no idle VU, and adds VUs up to the maximum', async () => {
    const ramps = [{ from: 500, to: 500, forMs: 100 }];
    expect((await run({ ramps, vus: 50, maxVus: 50 })).numbers).toEqual(countTo(50));
    const { numbers, dropped, addedVus } = await run({ ramps, vus: 1, maxVus: 2 });
    expect(addedVus).toBe(1);
    expect(dropped).toBeGreaterThan(0);
    expect(numbers.length + dropped).toBe(50);
  });

  test('a ramp starts iterations according to its changing rate', () => {
    const ramps = [
      { from: 0, to: 100, forMs: 10_000 },
      { from: 100, to: 100, forMs: 5_000 },
      { from: 100, to: 0, forMs: 10_000 },
    ];
    expect([5_000, 10_000, 15_000, 25_000].map((ms) => countDue(ramps, ms))).toEqual([
      125, 500, 1_000, 1_500,
    ]);
  });

  test('clients share a number of iterations, or repeat them for a time', async () => {
    const shared = await run({ vus: 3, iterations: 10, forMs: 60_000 });
    expect(shared).toMatchObject({ numbers: countTo(10), maxRunning: 3 });
    const repeated = await run({ vus: 3, iterations: Number.POSITIVE_INFINITY, forMs: 100 });
    expect(repeated.maxRunning).toBe(3);
    expect(repeated.numbers).toEqual(countTo(repeated.numbers.length));
  });
});

describe('options', () => {
  const read = (options: Record<string, unknown>) => readOptions({ options, functions: ['default'] });
  const arrivals = { executor: 'constant-arrival-rate', rate: 5, duration: '1s', preAllocatedVUs: 2 };

  test.each([
    [
      { executor: 'shared-iterations', vus: 4, iterations: 2 },
      'k6 refuses fewer iterations (2) than VUs (4).',
    ],
    [{ executor: 'constant-vus', vus: 0, duration: '1s' }, 'at least 1 for vus'],
    [{ executor: 'constant-vus', duration: '200ms' }, 'at least 1s for duration'],
    [{ executor: 'constant-vus' }, 'at least 1s for duration'],
    [{ ...arrivals, rate: 0.5 }, 'whole number of at least 1 for rate'],
    [{ ...arrivals, preAllocatedVUs: undefined }, 'for preAllocatedVUs'],
    [{ ...arrivals, maxVUs: 1 }, 'at least 2 for maxVUs'],
    [{ ...arrivals, exec: 'browse' }, 'exports no function browse'],
    [{ executor: 'ramping-arrival-rate', preAllocatedVUs: 1, stages: [] }, 'at least one stage'],
  ])('%j is refused, as by k6', (scenario, message) => {
    expect(() => read({ scenarios: { scenario } })).toThrow(message);
  });

  test('vus, duration, and iterations make a scenario', () => {
    expect(read({ vus: 2, duration: '1m30s' }).scenarios).toMatchObject([
      { executor: { vus: 2, forMs: 90_000 } },
    ]);
    expect(read({}).scenarios).toMatchObject([{ executor: { vus: 1, iterations: 1 } }]);
    expect(() => read({ vus: 4, iterations: 2 })).toThrow('fewer iterations');
    expect(() => read({ iterations: 2, scenarios: { arrivals } })).toThrow('next to scenarios');
  });

  test('that only k6 knows are refused', () => {
    expect(() => read({ scenarios: { a: { executor: 'ramping-vus' } } })).toThrow('ramping-vus');
    expect(() => read({ scenarios: { a: { ...arrivals, gracefulStop: '1s' } } })).toThrow('gracefulStop');
    expect(() => milliseconds('soon')).toThrow('soon');
  });
});

describe('thresholds', () => {
  const check = (name: string, threshold: unknown) => {
    const metrics = new Metrics();
    metrics.define('latency', 'trend');
    metrics.addThresholds({ [name]: [threshold] });
    for (let value = 1; value <= 1_000; value += 1) {
      metrics.add({ metric: 'latency', value, tags: { name: value > 900 ? 'slow' : 'fast' } });
    }
    for (const value of [1, 0, 1, 1]) metrics.add({ metric: 'checks', value, tags: {} });
    return metrics.summarize().isMet;
  };

  test('concern a metric, or its part with certain tags', () => {
    expect([check('checks', 'rate==0.75'), check('checks', 'rate>0.75')]).toEqual([true, false]);
    expect([check('latency', 'p(99)<992'), check('latency', 'p(99)<989')]).toEqual([true, false]);
    expect([check('latency{name:fast}', 'max<901'), check('latency{name:slow}', 'med<949')]).toEqual([
      true,
      false,
    ]);
  });

  test('are rejected if they are unknown', () => {
    expect(() => check('checks', { threshold: 'rate==1', abortOnFail: true })).toThrow('abortOnFail');
    expect(() => check('cheks', 'rate==1')).toThrow('cheks');
    expect(() => check('latency', 'count>0')).toThrow('for the trend latency');
  });
});

test.each([
  ['tags', 'Warning: more than 100,000 time series'],
  ['metadata', '\n1 time series'],
])('with 100,001 IDs as %s, the summary of a load test contains %j', (place, text) => {
  const metrics = new Metrics();
  for (let id = 0; id <= 100_000; id += 1) {
    metrics.add({ metric: 'iterations', value: 1, tags: {}, [place]: { plan: `${id}` } });
  }
  expect(metrics.summarize().text).toContain(text);
});
