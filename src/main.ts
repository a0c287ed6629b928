import { listWarnings, readConfig } from './config.ts';
import { toReason } from './lib/error-reason.ts';
import { setFailpoint } from './lib/failpoint.ts';
import { createLogger } from './lib/log.ts';
import { Metrics } from './metrics/metrics.ts';
import { measureProcess } from './metrics/process.ts';

/**
 * Long-running roles. Only the one that runs is loaded: the libraries of the others would take 10 to 15 MiB of memory.
 */
const roles = {
  api: async () => (await import('./roles/api.ts')).runApi,
  relay: async () => (await import('./roles/relay.ts')).runRelay,
  'search-consumer': async () => (await import('./roles/search-consumer.ts')).runSearchConsumer,
  'history-consumer': async () => (await import('./roles/history-consumer.ts')).runHistoryConsumer,
};
/** Commands that do one thing and exit. */
const oneShots = {
  audit: async () => (await import('./commands/audit.ts')).audit,
  backup: async () => (await import('./commands/backup.ts')).backup,
  'dead-letters': async () => (await import('./commands/dead-letters.ts')).deadLetters,
  doctor: async () => (await import('./commands/doctor.ts')).doctor,
  rebuild: async () => (await import('./commands/rebuild.ts')).rebuild,
  recover: async () => (await import('./commands/recover.ts')).recover,
  restore: async () => (await import('./commands/backup.ts')).restore,
  units: async () => (await import('./commands/units.ts')).units,
};
const usage = `bun src/main.ts COMMAND

Processes, which run until they are stopped:
  api               answer requests
  relay             announce changes to the consumers
  search-consumer   write plans to the search index
  history-consumer  write revisions to the history

Commands, which explain themselves with --help:
  audit             compare Redis with the search index
  backup            write a backup of all plans with their history
  dead-letters      list, redrive or drop messages that could not be processed
  doctor            check the settings of Planbase and its engines
  rebuild           rebuild the search index without downtime
  recover           find plans that only the history still has, and write them again
  restore           restore a backup into engines without data
  units             write systemd units for the processes`;
/** Time to finish the work in flight after SIGTERM, so that the process ends within 10 s. */
const drainMs = 9_000;

const [name = '', ...args] = process.argv.slice(2);
if (Object.hasOwn(oneShots, name)) {
  const { runOneShot } = await import('./commands/one-shot.ts');
  // Object.hasOwn has checked the name.
  const oneShot = await oneShots[name as keyof typeof oneShots]();
  process.exit(await runOneShot(oneShot, args, process.env));
}
if (name === '--help' || (Object.hasOwn(roles, name) && args.includes('--help'))) {
  console.log(usage);
  process.exit(0);
}
if (!Object.hasOwn(roles, name)) {
  console.error(name === '' ? usage : `There is no command ${name}.\n\n${usage}`);
  process.exit(2);
}
// Object.hasOwn has checked the name.
const role = name as keyof typeof roles;

try {
  const config = readConfig(process.env);
  const logger = createLogger(role, config.logLevel);
  for (const warning of listWarnings(config, process.env)) logger.warn({ warning }, 'check settings');
  if (config.failpoint !== undefined) setFailpoint(config.failpoint);
  const metrics = new Metrics();
  measureProcess(metrics, role);
  const stop = new AbortController();
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    process.on(signal, () => {
      logger.info({ signal }, 'stopping');
      stop.abort();
      setTimeout(() => {
        logger.warn('drain timed out, unfinished work will be retried');
        process.exit(0);
      }, drainMs).unref();
    });
  }
  const endTraces =
    config.otlpEndpoint === undefined
      ? undefined
      : (await import('./tracing/otlp.ts')).exportTraces(role, config, metrics);
  const run = await roles[role]();
  await run(config, { logger, metrics }, stop.signal);
  await endTraces?.();
  logger.info('stopped');
  process.exit(0);
} catch (error) {
  const isPortTaken = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
  const setting = role === 'api' ? 'API_PORT and API_HEALTH_PORT' : 'HEALTH_PORT';
  console.error(`${toReason(error)}${isPortTaken ? ` To choose another, set ${setting}.` : ''}`);
  process.exit(1);
}
