import { type Config, type Environment, listWarnings, readConfig } from '../config.ts';
import { toReason } from '../lib/error-reason.ts';
import { setFailpoint } from '../lib/failpoint.ts';
import { createLogger, type Logger } from '../lib/log.ts';
import { checkTestDay } from '../lib/test-day.ts';
import { Metrics } from '../metrics/metrics.ts';
import { measureProcess } from '../metrics/process.ts';
import { type Command, exitCodes } from './command.ts';

/**
 * Imports the code of a role: a kind of long-running process, such as the API. Only the role that runs is loaded,
 * because the libraries of the others would take 10 to 15 MiB of memory.
 */
type LoadRole = () => Promise<
  (config: Config, observers: { logger: Logger; metrics: Metrics }, signal: AbortSignal) => Promise<void>
>;

/** Time to finish the work in flight after SIGTERM, so that the process ends within 10 s. */
const drainMs = 9_000;
const caFileEveryMs = 10_000;

export const api = defineRole(
  'api',
  'serve API requests',
  async () => (await import('../roles/api.ts')).runApi,
);

export const relay = defineRole(
  'relay',
  'announce changes to the consumers',
  async () => (await import('../roles/relay.ts')).runRelay,
);

export const searchConsumer = defineRole(
  'search-consumer',
  'write plans to the search index',
  async () => (await import('../roles/search-consumer.ts')).runSearchConsumer,
);

export const historyConsumer = defineRole(
  'history-consumer',
  'write revisions to the history',
  async () => (await import('../roles/history-consumer.ts')).runHistoryConsumer,
);

/** Roles ignore command-line arguments, so that a systemd unit or a container that passes some still starts. */
function defineRole(name: string, summary: string, load: LoadRole): Command {
  const purpose = `Starts a process to ${summary}. It runs until you stop it. See docs/reference/settings.md.`;
  return {
    name,
    summary,
    content: { purpose, examples: [name] },
    hasLog: true,
    run: (_, env) => runRole(name, load, env),
  };
}

async function runRole(role: string, load: LoadRole, env: Environment): Promise<number> {
  try {
    const config = readConfig(env);
    const logger = createLogger(role, config.logLevel);
    exitWhenBroken(logger);
    const warnings = listWarnings(config, env).concat(checkTestDay() ?? []);
    for (const warning of warnings) logger.warn({ warning }, 'check settings');
    if (config.failpoint !== undefined) setFailpoint(config.failpoint);
    const caFile = env['NODE_EXTRA_CA_CERTS'];
    if (caFile) {
      const { trackCaFile } = await import('../roles/ca-file.ts');
      setInterval(trackCaFile(caFile, logger), caFileEveryMs).unref();
    }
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
        : (await import('../tracing/otlp.ts')).exportTraces(role, config, metrics);
    const run = await load();
    await run(config, { logger, metrics }, stop.signal);
    await endTraces?.();
    logger.info('stopped');
    return exitCodes.success;
  } catch (error) {
    const isPortTaken = error instanceof Error && 'code' in error && error.code === 'EADDRINUSE';
    const setting = role === 'api' ? 'API_PORT and API_HEALTH_PORT' : 'HEALTH_PORT';
    console.error(`${toReason(error)}${isPortTaken ? ` To use another port, set ${setting}.` : ''}`);
    return exitCodes.failure;
  }
}

/**
 * Exits on an unhandled error, which Bun would not do during a top-level `await`. Such an error may have stopped a
 * background loop while `/livez` still answers. Every role is safe to kill, and its supervisor restarts it.
 */
function exitWhenBroken(logger: Logger): void {
  for (const event of ['uncaughtException', 'unhandledRejection'] as const) {
    process.on(event, (error: unknown) => {
      // Do not log the whole error, because its other properties may hold a request or a plan.
      const stack = error instanceof Error ? error.stack : undefined;
      logger.fatal({ event, reason: toReason(error), stack }, 'unhandled error, exiting');
      process.exit(exitCodes.failure);
    });
  }
}
