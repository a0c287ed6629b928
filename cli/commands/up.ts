import { toEndpoints } from '../../local/endpoints.ts';
import { engineKinds } from '../../local/engines/engine-kind.ts';
import { followLogs } from '../../local/follow.ts';
import { chooseInstance, type Environment, type Instance, replicasVariable } from '../../local/instance.ts';
import { defaultAccount } from '../../local/issuer/account.ts';
import type { PartEvent } from '../../local/part.ts';
import { type Started, startInstance } from '../../local/start.ts';
import { fetchToken, readOrg } from '../../local/token.ts';
import { printUpgrades } from '../../local/upgrade-progress.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { hidePasswords } from '../../src/lib/hide-passwords.ts';
import { Names } from '../../src/names.ts';
import { onInterrupt, untilAborted } from '../../src/terminal/interrupt.ts';
import { type Print, seconds, table } from '../../src/terminal/print.ts';
import { program } from '../../src/terminal/program.ts';
import { throwUnreachable } from '../../src/terminal/unreachable.ts';
import { exampleState, exampleYears } from '../examples/market.ts';
import {
  exampleQuote,
  hasOwnPlans,
  markExamples,
  writeExampleMarket,
  writeExamples,
  writeSample,
} from '../examples.ts';
import { verifyInstallation } from '../verify/verify-installation.ts';

export const up = defineCommand(
  'up',
  'start everything and check that it works',
  {
    purpose:
      'Installs missing engines, and starts them and Planbase. Unless the store has plans of your own, it loads example ' +
      'plans and runs verify. Then it follows the logs until you press Ctrl-C, which stops everything. If verify ' +
      'fails, everything keeps running and the exit code is 1.',
    options: {
      detach: { text: `Run in the background. Stop with ${program} down.` },
      engines: {
        value: 'containers|packages',
        text: 'How to run Redis, RabbitMQ, and Elasticsearch. Default: the same as last time; the first time, containers if Docker can run them.',
      },
      public: {
        text: `Let anyone read the current plans of ${defaultAccount.org} and get quotes, without a token.`,
      },
      replicas: {
        text: 'Run three Redis servers and three Sentinels, from packages. Later starts keep them until you delete their data.',
      },
    },
    examples: ['up', 'up --detach', 'up --public', 'up --engines packages', 'up --replicas'],
  },
  async ({ values, env: given }) => {
    const env: Environment = {
      ...given,
      ...(values.replicas && { [replicasVariable]: '1' }),
      ...(values.public && { PUBLIC_ORG: given['PUBLIC_ORG'] || defaultAccount.org }),
    };
    const instance = chooseInstance(env);
    const wanted = values.engines ?? (instance.hasReplicas ? 'packages' : undefined);
    const engines = engineKinds.find((kind) => kind === wanted);
    if (engines !== wanted) throw new ExplainedError(`--engines must be ${engineKinds.join(' or ')}.`);
    if (engines === 'containers' && instance.hasReplicas)
      throw new ExplainedError(
        'Redis replicas require --engines packages. For containers, see docs/containers.md.',
      );
    const begin = performance.now();
    const print: Print = (text) => console.log(`${seconds(performance.now() - begin).padStart(8)}  ${text}`);
    const signal = onInterrupt();

    const stopPrinting = printUpgrades(instance, print);
    const started = await startInstance({
      instance,
      env,
      engines,
      print,
      signal,
      onEvent: eventPrinter(print),
    }).finally(stopPrinting);
    if (started.already) {
      started.control.close();
      if (values.replicas && started.control.env['REDIS_SENTINELS'] === undefined)
        throw new ExplainedError(`Already running, without replicas. Stop it first: ${program} down`);
      if (values.public && !(await isPublic(toEndpoints(instance, env).apiUrl)))
        throw new ExplainedError(`Already running, without public access. Stop it first: ${program} down`);
      console.log(`Already running. See ${program} status.\n\n${describeAddresses(instance, env)}`);
      return 0;
    }
    const { control } = started;
    const code = await Promise.race([
      mainJob(instance, env, print, signal),
      untilAborted(signal).then(() => 130),
    ]);
    if (values.detach && !signal.aborted) {
      await control.release();
      control.close();
      console.log(`\nRunning in the background. Stop with ${program} down.`);
      return code;
    }
    return stayUntilInterrupted(instance, started, signal, code);
  },
);

async function stayUntilInterrupted(
  instance: Instance,
  { control }: Started,
  signal: AbortSignal,
  code: number,
): Promise<number> {
  const parts = (await control.status()).parts.map((part) => part.name);
  const width = Math.max(...parts.map((part) => part.length));
  if (!signal.aborted) console.log('\nFollowing the logs. Ctrl-C stops everything.\n');
  const unfollow = followLogs(instance, parts, (part, line) =>
    console.log(`${part.padEnd(width)} │ ${line}`),
  );
  await Promise.race([untilAborted(signal), control.closed]);
  unfollow();
  if (!signal.aborted) {
    throw new ExplainedError(
      `The supervisor has exited. If you did not stop it, run ${program} down to clean up.`,
    );
  }
  await control.down();
  return code;
}

async function mainJob(
  instance: Instance,
  env: Environment,
  print: Print,
  signal: AbortSignal,
): Promise<number> {
  const { apiUrl, redisUrl } = toEndpoints(instance, env);
  try {
    const token = await fetchToken(instance, env);
    const target = { instance, apiUrl, token, print };
    const names = new Names(env['NAME_PREFIX'] || undefined);
    if (await hasOwnPlans({ redisUrl, names }, target)) {
      // Earlier releases left their examples unmarked.
      await markExamples(target);
      const note = `The store already has plans, so nothing was written. To test it, run ${program} verify.`;
      console.log(`\n${note}\n\n${describeAddresses(instance, env)}`);
      return 0;
    }
    await writeSample(target);
    await writeExamples(target, signal);
    await writeExampleMarket(target, signal);
    const api = { url: apiUrl, newToken: async () => token, renewable: false };
    const hits = await verifyInstallation({ api, org: readOrg(token, env), print, signal });
    console.log(`\n${hits}\n\n${describeAddresses(instance, env)}\n\n${describeNextSteps(apiUrl, env)}`);
    return 0;
  } catch (error) {
    // After Ctrl-C, the engines stop, and requests fail.
    if (signal.aborted || !(error instanceof ExplainedError)) throw error;
    console.error(`\n${hidePasswords(error.message)}`);
    return 1;
  }
}

/** A request without a token is refused before anything else is checked. */
async function isPublic(apiUrl: string): Promise<boolean> {
  const response = await fetch(`${apiUrl}/v1/places`, { method: 'HEAD' }).catch((cause) =>
    throwUnreachable('The API', cause),
  );
  return response.status !== 401;
}

function describeNextSteps(apiUrl: string, env: Environment): string {
  const authorization = env['PUBLIC_ORG'] ? '' : ` -H "Authorization: Bearer $(${program} token)"`;
  const body = JSON.stringify(exampleQuote);
  return table([
    ['Find a plan', `${apiUrl}/explore`],
    [
      'Get a quote',
      `curl ${apiUrl}/v1/quotes${authorization} -H 'Content-Type: application/json' -d '${body}'`,
    ],
    ['Load real plans', `${program} fetch ${exampleYears.at(-1)} --state ${exampleState}`],
  ]);
}

export function describeAddresses(instance: Instance, env: Environment): string {
  const { apiUrl, authIssuer, redisUrl, elasticsearchUrls, external } = toEndpoints(instance, env);
  const management = external.has('rabbitmq')
    ? 'as in RABBITMQ_URL'
    : `http://127.0.0.1:${instance.ports.rabbitmqManagement} (user and password: ${program} env)`;
  return table([
    ['API', apiUrl],
    ['See plans', `${apiUrl}/explore`],
    ['Try it out', `${apiUrl}/docs`],
    ['Issuer', hidePasswords(authIssuer)],
    ['Redis', hidePasswords(redisUrl)],
    ['RabbitMQ', management],
    ['Elasticsearch', hidePasswords(elasticsearchUrls.join(' '))],
  ]);
}

/** Returns a listener that prints when parts start and stop, and how long they took to be ready. */
function eventPrinter(print: Print): (event: PartEvent) => void {
  const startedAtMs = new Map<string, number>();
  return ({ part, state, detail, atMs }) => {
    if (state === 'starting') startedAtMs.set(part, atMs);
    const tookMs = atMs - (startedAtMs.get(part) ?? 0);
    const note = state === 'ready' ? `(${seconds(tookMs)})` : (detail ?? '');
    print(`${part.padEnd(18)}${state === 'backoff' ? '' : `${state} `}${note}`);
  };
}
