import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Engine } from './engine.ts';

/** Gives the engine's host a search domain, and a name server that never answers, until the result is disposed of. */
export async function silenceNameServer(engine: Engine): Promise<AsyncDisposable> {
  const file = join(engine.root, 'etc/resolv.conf');
  const original = readFileSync(file);
  const listen = "require('node:dgram').createSocket('udp4').bind(53, '127.0.0.2')";
  const options = ['--detach', '--name=name-server', '--network=host'];
  await engine.run(['docker', 'run', ...options, 'planbase-test/base', 'node', '-e', listen]);
  writeFileSync(file, 'nameserver 127.0.0.2\nsearch office.example\n');
  return {
    async [Symbol.asyncDispose]() {
      writeFileSync(file, original);
      await engine.run(['docker', 'rm', '--force', 'name-server']);
    },
  };
}
