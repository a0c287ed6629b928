import { join } from 'node:path';
import { type Control, connect, tryConnect } from '../local/control.ts';
import { testElasticsearchVariable } from '../local/endpoints.ts';
import { InstanceInUseError, type StartOptions, startInstance } from '../local/start.ts';
import { stopInstance } from '../local/stop.ts';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { unlessAborted } from '../src/lib/terminal/interrupt.ts';
import { withEmptyElasticsearch } from './external-elasticsearch.ts';
import { keepLogs } from './reports.ts';

type Options = Omit<StartOptions, 'purge' | 'engines'>;
type Work = (control: Control) => Promise<boolean>;

/**
 * Runs `work` on an instance that is started for it without data, and removed afterwards. Keeps its logs if `work` fails
 * or resolves with true.
 */
export function withOwnInstance(options: Options, work: Work): Promise<void> {
  const url = options.env[testElasticsearchVariable];
  return url ? withEmptyElasticsearch(url, () => runOnInstance(options, work)) : runOnInstance(options, work);
}

/** Like `withOwnInstance`, but the command `./dev up` starts all parts, writes its examples and follows the logs. */
export function withDevUp(options: Options, work: Work): Promise<void> {
  const { instance, env, print, signal } = options;
  return runAndRemove(options, async () => {
    const running = await tryConnect(instance.name);
    running?.close();
    if (running !== undefined) throw new InstanceInUseError(instance);
    await stopInstance(instance, true, print);
    print('Running ./dev up …');
    // The kernel ends the command with this process, and the instance ends with the command.
    const dev = ['setpriv', '--pdeathsig', 'TERM', '--', join(instance.root, 'dev')];
    await using up = Bun.spawn([...dev, 'up', '--engines', 'packages'], {
      env: { ...env, PLANBASE_INSTANCE: instance.name },
    });
    await unlessAborted(signal, untilFollowing(up.stdout));
    return await work(await connect(instance.name));
  });
}

/** Resolves when `./dev up` begins to follow the logs, and discards these. Throws if it ends before. */
async function untilFollowing(stdout: ReadableStream<Uint8Array>): Promise<void> {
  const decoder = new TextDecoder();
  let output = '';
  for await (const chunk of stdout.values({ preventCancel: true })) {
    output += decoder.decode(chunk, { stream: true });
    if (output.includes('Following the logs')) break;
  }
  if (!output.includes('Following the logs')) throw new ExplainedError(`./dev up has ended:\n${output}`);
  stdout.pipeTo(new WritableStream()).catch(() => {});
}

function runOnInstance(options: Options, work: Work): Promise<void> {
  return runAndRemove(options, async () => {
    const { control } = await startInstance({ ...options, purge: true, engines: 'packages' });
    return work(control);
  });
}

async function runAndRemove({ instance, print }: Options, run: () => Promise<boolean>): Promise<void> {
  let isOwn = true;
  let isOfInterest = true;
  try {
    isOfInterest = await run();
  } catch (error) {
    isOwn = !(error instanceof InstanceInUseError);
    throw error;
  } finally {
    if (isOwn) {
      await stopInstance(instance, false, print);
      if (isOfInterest) keepLogs(instance, print);
      await stopInstance(instance, true, print);
    }
  }
}
