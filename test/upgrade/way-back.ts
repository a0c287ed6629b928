import { expect } from 'bun:test';
import { readEnd } from '../support/command.ts';
import { readBlock } from '../support/manual.ts';
import { elasticsearch } from '../support/planbase.ts';
import type { Stack } from '../support/stack.ts';

/** Deletes a store's keys and indices with the commands of the manual's way back. */
export async function deleteStore({ names, redis }: Stack, redisUrl = redis.url): Promise<void> {
  const commands = readBlock('upgrade', 'Go back by the backup', '**With systemd,**')
    .replaceAll('planbase', names.scope)
    .replaceAll('redis-cli', `redis-cli --no-auth-warning -u ${redisUrl}`);
  const child = Bun.spawn(['bash', '-euo', 'pipefail', '-c', commands], {
    env: { ...process.env, ELASTICSEARCH: elasticsearch },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  expect(await readEnd(child)).toMatchObject({ code: 0, errors: '' });
}
