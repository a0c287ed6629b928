import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { openInstance } from '../../local/instance.ts';
import { copyCheckout } from '../support/checkout.ts';
import { readEnd } from '../support/command.ts';

export const password = 'first-run';
const checkout = '/home/reader/My Projects/planbase';
/** It shares this machine's network, for downloads, so its ports follow those of the test instance. */
export const apiPort = openInstance('test', process.env).ports.api + 50;

/** Starts a Debian from a tar file. Its ordinary user has sudo with a password, and a clone in a path with a space. */
export async function startMachine(tar: string) {
  // It needs gigabytes, and /tmp may be in memory.
  const folder = mkdtempSync('/var/tmp/planbase-first-run-');
  const root = join(folder, 'root');
  await Bun.$`mkdir ${root} && tar --extract --file ${tar} --directory ${root}`;
  copyCheckout(join(root, checkout));
  writeFileSync(join(root, 'etc/hosts'), `127.0.0.1 localhost ${hostname()}\n`);
  for (const path of ['/etc/resolv.conf', '/usr/local/share/ca-certificates'].filter((path) =>
    existsSync(path),
  ))
    cpSync(path, join(root, path), { recursive: true, dereference: true });

  const unshare = 'setpriv --pdeathsig KILL -- unshare --mount --pid --fork --kill-child'.split(' ');
  const boot = Bun.spawn([...unshare, join(import.meta.dir, 'boot.sh'), root]);
  const stop = async () => {
    boot.kill('SIGKILL');
    await boot.exited;
    // Removing the folder is safe, because the machine's mounts exist only in its own namespace.
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    if ((await boot.stdout.getReader().read()).done)
      throw new Error('The machine did not start. That needs root.');
    const [pid] = readFileSync(`/proc/${boot.pid}/task/${boot.pid}/children`, 'utf8').split(' ');
    const enter = [
      'nsenter',
      '--target',
      pid,
      '--mount',
      '--pid',
      '--',
      '/usr/bin/env',
      '--ignore-environment',
    ];
    const setUp = `useradd --groups sudo reader; echo reader:${password} | chpasswd; chown -hR reader: /home/reader; update-ca-certificates`;
    await Bun.$`${enter} PATH=/usr/sbin:/usr/bin sh -ec ${setUp}`.quiet();
    const asUser = (script: string) => [
      ...enter,
      `--chdir=${checkout}`,
      'HOME=/home/reader',
      'PATH=/usr/local/bin:/usr/bin:/bin',
      'NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt',
      `PLANBASE_PORT_BASE=${apiPort}`,
      ...'setpriv --reuid reader --regid reader --init-groups bash -c'.split(' '),
      script,
    ];
    return {
      run: (script: string) => readEnd(Bun.spawn(asUser(script), { stderr: 'pipe' })),
      /** `script` gives the command a terminal. */
      type: (command: string) =>
        openTerminal(asUser(`SHELL=/bin/bash script --quiet --return --command '${command}' /dev/null`)),
      [Symbol.asyncDispose]: stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

function openTerminal(command: string[]) {
  const child = Bun.spawn(command, { stdin: 'pipe' });
  const chunks = child.stdout.pipeThrough(new TextDecoderStream()).values({ preventCancel: true });
  let screen = '';
  return {
    /** Waits for a text, and then presses keys. */
    async answer(text: string, keys = '') {
      while (!screen.includes(text)) {
        const { done, value } = await chunks.next();
        if (done) throw new Error(`The command ended without "${text}":\n${screen.slice(-6_000)}`);
        screen += value;
      }
      child.stdin.write(keys);
      await child.stdin.flush();
    },
    end: () => Array.fromAsync(chunks).then(() => child.exited),
  };
}
