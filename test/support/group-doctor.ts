import { expect } from 'bun:test';
import { $ } from 'bun';
import { runCommand } from './command.ts';
import { groupPath } from './group-path.ts';
import { freePort } from './ports.ts';

/** Returns the findings about Redis that `doctor` has for a group of `startRedisGroup`. */
export async function askDoctor({ env }) {
  // Not every suite has other engines, but the command requires their addresses.
  const nobody = `127.0.0.1:${freePort()}`;
  const { code, lines, errors } = await runCommand(['doctor', '--json'], {
    ...env,
    NAME_PREFIX: 'unused',
    RABBITMQ_URL: `amqp://${nobody}`,
    ELASTICSEARCH_URLS: `http://${nobody}`,
    AUTH_ISSUER: `http://${nobody}`,
  });
  expect(code, errors).toBe(1);
  return lines.map((line) => JSON.parse(line)).filter(({ part, fix }) => part === 'redis' && fix);
}

/** Runs the commands of a finding, and expects each to succeed. The password comes from a variable, and not a prompt. */
export async function perform({ fix }) {
  const commands = fix.replaceAll(' --askpass', '').replaceAll('PASSWORD', 'first');
  const output = await $`sh -ec ${commands}`.env({ PATH: groupPath, REDISCLI_AUTH: 'first' }).text();
  expect(output).toMatch(new RegExp(`^((OK|\\d+)\n){${fix.match(/--askpass/g).length}}$`));
}
