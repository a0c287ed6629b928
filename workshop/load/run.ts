import { existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { addedLoadFolders } from '#add-on/workshop.ts';
import { milliseconds } from '../../load/runner/durations.ts';
import type { Api } from '../../local/api.ts';
import { type Control, tryConnect } from '../../local/control.ts';
import type { Instance } from '../../local/instance.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { sayNeedsQuotes } from '../../src/lib/not-installed.ts';
import { unlessAborted } from '../../src/lib/terminal/interrupt.ts';
import { seconds } from '../../src/lib/terminal/print.ts';
import { type Compared, comparePlans } from '../journal/plans.ts';
import { Acknowledged, deletePlans } from './acknowledged.ts';
import { type CpuUse, startCpuMeter } from './cpu-meter.ts';
import { renderPage } from './page.ts';
import { readPoints } from './points.ts';
import { Collector } from './series.ts';

const faultyNode = 'es02';
const maxPrinted = 20;
const indexedWithinMs = 120_000;

interface LoadRequest {
  /** Name of the script, without `.ts`. */
  readonly script: string;
  readonly api: Api;
  /** The organization that owns the plans. */
  readonly org: string;
  /** The API of the local instance with a token for `/v1/pipeline`; undefined for another API. */
  readonly admin: Api | undefined;
  /** Variables for the script, such as LOAD_RATE. */
  readonly variables: Readonly<Record<string, string>>;
  /** Duration of the load. If given, an Elasticsearch node is down for its middle third. */
  readonly fault: string | undefined;
  /** Whether to keep the plans after the run. */
  readonly keep: boolean;
  /** Path of the report. */
  readonly report: string;
}

/**
 * Runs the script, looks for every acknowledged write in the store and the index, and writes the report. Deletes the
 * plans, also if it is interrupted. Returns the exit code: 1 if a threshold was missed or an acknowledged write is
 * missing.
 */
export async function runLoad(
  instance: Instance,
  request: LoadRequest,
  signal: AbortSignal,
): Promise<number> {
  const { api, org, admin, fault, report } = request;
  const script = scriptPath(instance, request.script);
  const points = `${report}.points.json.gz`;
  mkdirSync(dirname(report), { recursive: true });
  rmSync(points, { force: true });
  // An instance in Compose has no supervisor, which is what measures CPU time and stops a node.
  const control = admin === undefined ? undefined : await tryConnect(instance.name);
  if (fault !== undefined && control === undefined)
    throw new ExplainedError('--fault needs an instance on Linux, with engines from packages or containers.');
  const acknowledged = new Acknowledged();
  try {
    const runner = chooseRunner(instance);
    console.log(`${runner.name} runs ${relative(instance.root, script)} against ${api.url}.`);
    const readCpuUse = control && admin && (await startCpuMeter(control, admin));
    const begin = performance.now();
    const child = Bun.spawn([...runner.command, '--out', `json=${points}`, script], {
      env: {
        ...process.env,
        PLANBASE_URL: api.url,
        PLANBASE_TOKEN: api.token,
        LOAD_ORG: org,
        LOAD_KEEP: 'true',
        ...request.variables,
      },
      stdio: ['ignore', 'inherit', 'inherit'],
      signal,
    });
    const faultEnded = control && fault ? injectFault(control, milliseconds(fault), child.exited) : undefined;
    const code = await child.exited;
    await faultEnded;
    if (!existsSync(points)) {
      signal.throwIfAborted();
      throw new ExplainedError(`The script failed before it sent any load (exit code ${code}).`);
    }
    const collector = new Collector();
    for await (const point of readPoints(points)) {
      collector.add(point);
      acknowledged.add(point);
    }
    const cpuUse = readCpuUse && (await unlessAborted(signal, readCpuUse()));
    const compared = comparePlans(api, org, acknowledged.plans, indexedWithinMs);
    const findings = await unlessAborted(signal, compared);
    const verdict = [
      ...(cpuUse === undefined ? [] : [describeCpu(collector.answered, cpuUse)]),
      ...describe(findings, acknowledged),
    ];
    for (const line of verdict) console.log(line);
    const facts = [
      `${runner.name}, ${seconds(performance.now() - begin)}, ${api.url}`,
      `exit code ${code}${fault === undefined ? '' : `; ${faultyNode} was down for the middle third`}`,
      ...verdict,
    ];
    const page = { title: `Load: ${request.script}`, facts, series: collector.series() };
    writeFileSync(report, await renderPage(page));
    console.log(`Report: ${report}`);
    return code === 0 && findings.store.length + findings.search.length === 0 ? 0 : 1;
  } finally {
    control?.close();
    rmSync(points, { force: true });
    if (!request.keep && acknowledged.writes > 0) {
      const deleted = await deletePlans(api, [...acknowledged.plans.keys()]);
      console.log(`Deleted ${deleted} plans.`);
    }
  }
}

function scriptPath({ root }: Instance, name: string): string {
  const paths = ['load', ...addedLoadFolders].flatMap((folder) =>
    readdirSync(join(root, folder)).flatMap((file) => (file.endsWith('.ts') ? join(root, folder, file) : [])),
  );
  const toName = (path: string) => basename(path, '.ts');
  const found = paths.find((path) => toName(path) === name);
  if (found !== undefined) return found;
  if (name === 'quotes') throw new ExplainedError(sayNeedsQuotes('This load script'));
  throw new ExplainedError(
    `Unknown load script: ${name}. Choose from ${paths.map(toName).sort().join(', ')}.`,
  );
}

function chooseRunner({ root }: Instance): { readonly name: string; readonly command: readonly string[] } {
  const k6 = Bun.which('k6');
  if (k6 !== null) return { name: 'k6', command: [k6, 'run', '--no-usage-report'] };
  const own = join(root, 'load', 'runner', 'main.ts');
  return { name: 'The built-in runner', command: [process.execPath, own] };
}

/** Stops the node for the middle third of the time. Resolves when it is ready again. */
async function injectFault(control: Control, durationMs: number, ended: Promise<unknown>) {
  const isRunningAfterAThird = () =>
    Promise.race([Bun.sleep(durationMs / 3).then(() => true), ended.then(() => false)]);
  if (!(await isRunningAfterAThird())) return;
  await control.stop(faultyNode);
  console.log(`Stopped ${faultyNode}.`);
  await isRunningAfterAThird();
  await control.start(faultyNode);
  console.log(`Started ${faultyNode} again.`);
}

function describeCpu(answered: number, { planbase, all }: CpuUse): string {
  const rate = (cpuSeconds: number) => `${(answered / cpuSeconds).toFixed(0)} a second and vCPU`;
  return (
    `${answered} requests took ${seconds(planbase * 1_000)} of CPU in Planbase, ${rate(planbase)}; ` +
    `with all engines ${seconds(all * 1_000)}, ${rate(all)}.`
  );
}

function describe({ store, search }: Compared, { plans, writes }: Acknowledged): string[] {
  const all = [...store, ...search];
  return [
    `${writes} writes of ${plans.size} plans were acknowledged: ${store.length} differ in the store, ${search.length} in the index.`,
    ...all.slice(0, maxPrinted).map((finding) => `  ${finding}`),
    ...(all.length > maxPrinted ? [`  and ${all.length - maxPrinted} more`] : []),
  ];
}
