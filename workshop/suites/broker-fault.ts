import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * RabbitMQ's reports of the loss, each of which spans three lines: the supervisor gives up, or a queue calls it in vain.
 * Its name alone proves nothing, because it is also logged at every start, and when it restarts a worker.
 */
const reportsOfLoss = [
  /\{local,rabbit_fifo_dlx_sup\}(?:.*\n){0,2}.*reached_max_restart_intensity/,
  /\{noproc,(?:.*\n){0,2}.*\[rabbit_fifo_dlx_sup,/,
];

/** Returns an explanation for failed tests if an instance's logs show that RabbitMQ has lost `rabbit_fifo_dlx_sup`. */
export function describeBrokerFault(logFolder: string): string[] {
  const paths = ['rabbitmq.log.1', 'rabbitmq.log'].map((name) => join(logFolder, name)).filter(existsSync);
  const log = paths.map((path) => readFileSync(path, 'utf8')).join('');
  if (!reportsOfLoss.some((report) => report.test(log))) return [];
  return [
    "\nProbable cause: RabbitMQ's log shows that it lost its process rabbit_fifo_dlx_sup during this run. " +
      'Until it restarts, new queues do not work, and retries do not return. ' +
      'The fault is in RabbitMQ, so repeat the failed suites with ./dev test --resume.',
  ];
}
