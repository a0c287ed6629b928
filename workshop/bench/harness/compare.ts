import { median } from '../../../load/runner/statistics.ts';
import { table } from '../../../src/lib/terminal/print.ts';
import type { Place } from '../bench.ts';
import { cpuUsOfTrees } from './cpu.ts';
import type { RequestKind } from './load.ts';
import { type Load, startLoad } from './processes.ts';
import { takeTurn, takeTurns } from './turns.ts';

/** One side of a comparison. */
interface Contender {
  readonly url: string;
  readonly request: RequestKind;
  /** The processes whose CPU counts. */
  readonly pids: readonly number[];
}

export interface Comparison {
  readonly name: string;
  readonly subject: Contender;
  readonly baseline: Contender;
  readonly connections: number;
  /**
   * Whether the load generator polls instead of sleeping. Waking a sleeping client costs the server CPU, which would
   * distort the comparison. But polling occupies a core that the engines may need.
   */
  readonly polls: boolean;
}

/** One measurement of a contender. */
interface Slice {
  readonly cpuUs: number;
  readonly perS: number;
  readonly p99Ms: number;
}

/** The kernel counts CPU in steps of 10 ms, so a slice of 1 s is exact to 1 %. */
const sliceUs = 1_000_000;
const warmUps = 5;

/** Compares the CPU that two contenders need for a request. Returns a table with a row for each comparison. */
export async function compare(place: Place, comparisons: readonly Comparison[]): Promise<string> {
  const load = startLoad(place);
  const rows: string[][] = [];
  for (const comparison of comparisons) {
    const turns = await measureInTurns(place, load, comparison);
    const [subject, baseline] = [turns.map(([slice]) => slice), turns.map(([, slice]) => slice)];
    const ratios = turns.map(([first, second]) => first.cpuUs / second.cpuUs);
    const middle = (slices: readonly Slice[], part: keyof Slice, digits: number) =>
      median(slices.map((slice) => slice[part])).toFixed(digits);
    rows.push([
      comparison.name,
      middle(subject, 'cpuUs', 1),
      middle(baseline, 'cpuUs', 1),
      median(ratios).toFixed(2),
      `${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)}`,
      middle(subject, 'perS', 0),
      middle(baseline, 'perS', 0),
      middle(subject, 'p99Ms', 2),
      middle(baseline, 'p99Ms', 2),
    ]);
  }
  const columns = ['CPU µs', 'baseline', 'ratio', '', 'requests/s', 'baseline', 'p99 ms', 'baseline'];
  return table([['', ...columns], ...rows]);
}

/** Like `compare` for one comparison, but returns the slices of each turn. */
export const measureCpuTurns = (place: Place, comparison: Omit<Comparison, 'name'>) =>
  measureInTurns(place, startLoad(place), comparison);

/**
 * Alternates between the contenders, so that other load on the machine affects both. Before that, a warm-up lets the
 * compilers finish, and determines the number of requests in a slice.
 */
async function measureInTurns(place: Place, load: Load, comparison: Omit<Comparison, 'name'>) {
  const { subject, baseline, connections, polls } = comparison;
  const measure = async ({ url, request, pids }: Contender, requests: number): Promise<Slice> => {
    const readUs = () => cpuUsOfTrees(pids).reduce((sum, us) => sum + us, 0);
    const beforeUs = readUs();
    const { tookMs, p99Ms } = await load({ url, request, requests, connections, polls });
    return { cpuUs: (readUs() - beforeUs) / requests, perS: (requests / tookMs) * 1_000, p99Ms };
  };
  const warmUp = async (contender: Contender) => {
    let requests = connections;
    for (let turn = 0; turn < warmUps; turn++) {
      const { cpuUs } = await measure(contender, requests);
      requests = Math.ceil(Math.min(sliceUs / Math.max(cpuUs, 1), requests * 20));
    }
    return { contender, requests };
  };
  const sides = await takeTurn([subject, baseline], warmUp);
  return await takeTurns(sides, place.slices, ({ contender, requests }) => measure(contender, requests));
}
