import { expect, test } from 'bun:test';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../../test/support/at-end.ts';
import { describeBrokerFault } from './broker-fault.ts';

function describeLog(lines: readonly string[]): string[] {
  const folder = makeFolder();
  const log = lines.map((line) => `2027-01-02 09:00:00.000000+00:00 [error] <0.582.0>   ${line}\x1b[0m\n`);
  writeFileSync(join(folder, 'rabbitmq.log'), log.join(''));
  return describeBrokerFault(folder);
}

const supervisor = 'supervisor: {local,rabbit_fifo_dlx_sup}';
const givingUp = ['errorContext: shutdown', 'reason: reached_max_restart_intensity'];

test.each([
  ['gives up', [supervisor, ...givingUp]],
  ['is called in vain', ['exception exit: {noproc,', '{gen_server,call,', '[rabbit_fifo_dlx_sup,']],
])("names the cause if RabbitMQ's supervisor of dead letters %s", (_title, lines) => {
  expect(describeLog(lines)).toEqual([expect.stringContaining('lost its process rabbit_fifo_dlx_sup')]);
});

test.each([
  ['a normal start', ['Running boot step rabbit_fifo_dlx_sup defined by app rabbit']],
  ['a worker that is restarted', [supervisor, 'errorContext: child_terminated', 'reason: noproc']],
  ['another supervisor that gives up', ['supervisor: {<0.1355.0>,ra_server_sup}', ...givingUp]],
])('does not blame RabbitMQ for %s', (_title, lines) => {
  expect(describeLog(lines)).toEqual([]);
});

test('does not blame RabbitMQ if it has no log', () => {
  expect(describeBrokerFault(makeFolder())).toEqual([]);
});
