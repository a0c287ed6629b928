/** The thread of a `Vu`. It loads the script, and then runs the tasks that it gets. */
import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { type Host, provideModules } from './modules.ts';
import type { Report, Script, Start, Task } from './vu.ts';

const { file, id, env, data, responses, isAnswered }: Start = workerData;
const report = (message: Report) => parentPort?.postMessage(message);
const describe = (error: unknown) => (error instanceof Error && error.stack) || String(error);

const host: Host = {
  id,
  task: undefined,
  metrics: [],
  onPoint: (point) => report({ point }),
  sendBlocking(request) {
    Atomics.store(isAnswered, 0, 0);
    report({ request });
    // The notice of the previous response can come late.
    while (Atomics.load(isAnswered, 0) === 0) Atomics.wait(isAnswered, 0, 0);
    return receiveMessageOnPort(responses)?.message;
  },
};

async function attempt(work: () => Promise<unknown>): Promise<void> {
  try {
    report({ result: JSON.stringify(await work()) });
  } catch (error) {
    report({ error: describe(error) });
  }
}

// Such as from a timer that nothing awaits. It must not end the thread.
process.on('uncaughtException', (error) => console.error(describe(error)));
process.on('unhandledRejection', (error) => console.error(describe(error)));

await attempt(async (): Promise<Script> => {
  Object.assign(globalThis, { __ENV: env });
  provideModules(host);
  const script = await import(file);
  const setupData = data === undefined ? undefined : JSON.parse(data);
  parentPort?.on('message', (task: Task) =>
    attempt(async () => {
      host.task = task;
      const result = await script[task.name](setupData);
      return task.name === 'setup' ? result : undefined;
    }),
  );
  const functions = Object.keys(script).filter((name) => typeof script[name] === 'function');
  return { options: script.options ?? {}, functions, metrics: host.metrics };
});
