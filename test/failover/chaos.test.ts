import { expect, test } from 'bun:test';
import { groupPath } from '../support/group-path.ts';

const limitMs = 900_000;

test(
  'the chaos test loses no write on a Redis with replicas',
  async () => {
    const command = [process.execPath, 'workshop/main.ts', 'chaos', '--minutes', '2', '--replicas'];
    const chaos = Bun.spawn(command, {
      env: { ...process.env, PATH: groupPath },
      stdio: ['ignore', 'inherit', 'inherit'],
    });
    expect(await chaos.exited).toBe(0);
  },
  limitMs,
);
