import { types } from 'node:util';
import { plugin } from 'bun';
import { makeHttp } from './http.ts';
import type { MetricType, Point, Tags } from './metrics.ts';
import { type Request, type Response, send } from './request.ts';
import type { Task } from './vu.ts';

/** The VU that the modules belong to. */
export interface Host {
  readonly id: number;
  /** Undefined while the script is being loaded, which k6 calls the init context. */
  task: Task | undefined;
  /** Gets the metrics that the script declares. */
  readonly metrics: (readonly [name: string, type: MetricType])[];
  onPoint(point: Point): void;
  sendBlocking(request: Request): Response;
}

/** Provides the common parts of `k6`, `k6/http`, `k6/metrics`, `k6/execution`, and `k6/timers`. */
export function provideModules(host: Host): void {
  const groups: string[] = [];
  const metadata: Record<string, string> = {};

  function readTags(): Tags {
    if (host.task === undefined)
      throw new Error('k6 allows requests, checks, groups, and values of metrics only inside a function.');
    const { name, scenario } = host.task;
    const group = [...(scenario ? [] : [name]), ...groups].map((each) => `::${each}`).join('');
    return { group, ...(scenario && { scenario: scenario.name }) };
  }

  function add(metric: string, value: number | boolean, tags?: Tags): void {
    host.onPoint({ metric, value: Number(value), tags: { ...readTags(), ...tags }, metadata });
  }

  function check<T>(value: T, checks: Readonly<Record<string, unknown>>, tags?: Tags): boolean {
    const results = Object.entries(checks).map(([name, condition]) => {
      refuseLikeK6('check', name, condition);
      let passes = false;
      try {
        passes = Boolean(typeof condition === 'function' ? condition(value) : condition);
      } finally {
        add('checks', passes, { ...tags, check: name });
      }
      return passes;
    });
    return results.every(Boolean);
  }

  function group<T>(name: string, work: () => T): T {
    refuseLikeK6('group', name, work);
    groups.push(name);
    const beganMs = performance.now();
    try {
      return work();
    } finally {
      add('group_duration', performance.now() - beganMs);
      groups.pop();
    }
  }

  const metric = (type: MetricType) =>
    class {
      readonly name: string;
      constructor(name: string) {
        if (host.task !== undefined) throw new Error('k6 allows new metrics only outside of functions.');
        this.name = name;
        host.metrics.push([name, type]);
      }
      add(value: number | boolean, tags?: Tags): void {
        add(this.name, value, tags);
      }
    };

  const execution = {
    vu: { idInTest: host.id, metrics: { metadata } },
    get scenario() {
      if (host.task?.scenario === undefined) throw new Error('There is no scenario outside of an iteration.');
      return host.task.scenario;
    },
  };

  const { sendBlocking, onPoint } = host;
  const modules: Readonly<Record<string, Record<string, unknown>>> = {
    k6: { check, fail, group, sleep: (seconds: number) => Bun.sleepSync(Math.max(0, seconds * 1_000)) },
    'k6/http': { default: makeHttp({ readTags, sendBlocking, send: (request) => send(request, onPoint) }) },
    'k6/metrics': { Counter: metric('counter'), Rate: metric('rate'), Trend: metric('trend') },
    'k6/execution': { default: execution },
    'k6/timers': { setTimeout },
  };
  plugin({
    name: 'k6',
    setup(build) {
      for (const [name, exports] of Object.entries(modules)) {
        build.module(name, () => ({ exports, loader: 'object' }));
      }
    },
  });
}

function fail(message: string): never {
  throw new Error(message);
}

function refuseLikeK6(kind: 'check' | 'group', name: string, callback: unknown): void {
  if (name.includes('::')) throw new Error(`k6 refuses "::" in the name of the ${kind} "${name}".`);
  if (types.isAsyncFunction(callback))
    throw new Error(`k6 refuses an async function for the ${kind} "${name}".`);
}
