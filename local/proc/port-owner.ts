import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { listPids } from './identity.ts';

const listening = '0A'; // TCP_LISTEN in the kernel's include/net/tcp_states.h

/**
 * Describes the process that listens on a TCP port, on any address, such as "redis-server (pid 123)". Returns undefined
 * if there is none.
 */
export function describePortOwner(port: number): string | undefined {
  // A kernel without IPv6 has no tcp6.
  const tables = ['/proc/net/tcp', '/proc/net/tcp6'].filter((table) => existsSync(table));
  const sockets = tables.flatMap((table) => readFileSync(table, 'utf8').split('\n').slice(1));
  for (const socket of sockets) {
    // proc(5): sl, local address, remote address, state, queues, timer, retransmits, uid, timeout, inode
    const [, address = '', , state, , , , uid, , inode] = socket.trim().split(/\s+/);
    if (state !== listening || Number.parseInt(address.split(':')[1] ?? '', 16) !== port) continue;
    const pid = listPids().find((each) => holdsSocket(each, Number(inode)));
    if (pid === undefined) return `another user's process (uid ${uid})`;
    return `${readFileSync(`/proc/${pid}/comm`, 'utf8').trim()} (pid ${pid})`;
  }
  return undefined;
}

function holdsSocket(pid: number, inode: number): boolean {
  const folder = `/proc/${pid}/fd`;
  try {
    return readdirSync(folder).some((fd) => {
      // A descriptor may be closed by now.
      const file = statSync(`${folder}/${fd}`, { throwIfNoEntry: false });
      return file?.isSocket() && file.ino === inode;
    });
  } catch {
    return false; // The process has exited or belongs to another user.
  }
}
