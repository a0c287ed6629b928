import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { userPath } from '../../cli/user-path.ts';
import { tryConnect } from '../../local/control.ts';
import { toEndpoints } from '../../local/endpoints.ts';
import { openInstance, replicasVariable } from '../../local/instance.ts';
import { makeParts } from '../../local/parts.ts';
import { withRoleVariables } from '../../local/role-variables.ts';
import { startInstance } from '../../local/start.ts';
import { stopInstance } from '../../local/stop.ts';
import { defineCommand } from '../../src/commands/command.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { onInterrupt, unlessAborted } from '../../src/lib/terminal/interrupt.ts';
import { type Print, seconds } from '../../src/lib/terminal/print.ts';
import { openNetwork } from '../chaos/network.ts';
import { isClean, reportText, scheduleTable } from '../chaos/report.ts';
import { runChaos } from '../chaos/run.ts';
import { makeSchedule, withEmptyRedis, withFailovers, withSlowEngines } from '../chaos/schedule.ts';
import { keepLogs } from '../reports.ts';

/** New seeds are short, because people type them. */
const maxNewSeed = 1_000_000;

export const chaos = defineCommand(
  'chaos',
  'inject faults while writing, then check that nothing was lost',
  {
    purpose:
      'Writes plans to the test instance while it kills, freezes, restarts and disconnects engines and ' +
      'processes. Then checks that no acknowledged write was lost. See docs/develop/testing.md.',
    options: {
      seed: {
        value: 'N',
        text: 'Seed for the faults and writes. The same seed repeats them. Default: a new one.',
      },
      minutes: { default: '3', value: 'N', text: 'Duration in minutes, 1 to 1440.' },
      'empty-redis': { text: 'Also wipe the Redis data once.' },
      replicas: { text: 'Run Redis with two replicas and three Sentinels, and let it fail over.' },
      report: { value: 'FILE', text: 'Also write the report to this file.' },
    },
    exitCodes: '1 if a write was lost or the data is inconsistent.',
    examples: [
      'chaos',
      'chaos --minutes 30 --report chaos.txt',
      'chaos --seed 70454 --empty-redis',
      'chaos --replicas',
    ],
  },
  async ({ values, env: given }) => {
    const chosenSeed = values.seed ?? given['PLANBASE_TEST_SEED'];
    const seed = chosenSeed === undefined ? randomInt(maxNewSeed) : Number(chosenSeed || Number.NaN);
    const minutes = Number(values.minutes);
    if (!Number.isSafeInteger(seed) || seed < 0)
      throw new ExplainedError('--seed must be a whole number, at least 0.');
    if (!(minutes >= 1 && minutes <= 1_440))
      throw new ExplainedError('--minutes must be a number from 1 to 1440.');

    if (values.replicas && values['empty-redis'])
      throw new ExplainedError(
        '--replicas cannot be combined with --empty-redis, because replicas keep Redis from ever being empty.',
      );
    const env = { ...given, [replicasVariable]: values.replicas ? '1' : '' };
    const instance = openInstance('test', env);
    if ((await tryConnect(instance.name)) !== undefined) {
      throw new ExplainedError(
        'The test instance is in use by ./dev test, ./dev bench or another ./dev chaos. Try again later.',
      );
    }
    const print: Print = console.log;
    const signal = onInterrupt();
    const begin = performance.now();
    const lengthMs = minutes * 60_000;
    const planned = withSlowEngines(makeSchedule(seed, lengthMs), lengthMs);
    const [schedule, flag] = values.replicas
      ? [withFailovers(planned, seed, lengthMs), ' --replicas']
      : values['empty-redis']
        ? [withEmptyRedis(planned, lengthMs), ' --empty-redis']
        : [planned, ''];
    const repeat = `./dev chaos --seed ${seed} --minutes ${minutes}${flag}`;
    print(`Repeat this run: ${repeat}\n\n${scheduleTable(schedule)}\n`);

    // Purge before toEndpoints, which creates the passwords.
    await stopInstance(instance, true, print);
    const endpoints = toEndpoints(instance, env);
    const network = await openNetwork(endpoints, instance.ports);
    let clean = false;
    try {
      const { control } = await startInstance({
        instance,
        env: withRoleVariables({ ...env, NODE_ENV: 'test', INDEX_SHARDS: '3' }, network.roleVariables),
        parts: makeParts(instance, endpoints).map(({ name }) => name),
        engines: 'packages',
        print,
        signal,
      });
      const system = { instance, env, control, endpoints, network };
      const report = await unlessAborted(signal, runChaos({ ...system, seed, lengthMs, schedule, print }));
      clean = isClean(report);
      const text = `${repeat}\n\n${reportText(report)}`;
      console.log(`\n${text}`);
      if (values.report !== undefined) writeFileSync(userPath(values.report), `${text}\n`);
    } finally {
      await stopInstance(instance, false, print);
      if (!clean) keepLogs(instance, print);
      await stopInstance(instance, true, print);
      network.close();
    }
    console.log(`\nDone in ${seconds(performance.now() - begin)}.`);
    return clean ? 0 : 1;
  },
);
