/**
 * Lets one installation run at a time. Node.js has no file locks, and `src/lib/terminal/lock.ts` needs Bun.
 *
 * A process adds a ticket with its ID to a folder, and then lists the folder. If it finds another process's ticket, it
 * takes its own back and tries again. So of two processes, at least one sees the other. The ticket of a process that has
 * ended doesn't count.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** No installation takes this long, so the ID in an older ticket belongs to another program by now. */
const ticketLifeMs = 3_600_000;

/**
 * @param {string} folder
 * @param {() => Promise<void>} work
 */
export async function takeTurn(folder, work) {
  mkdirSync(folder, { recursive: true });
  for (let attempt = 0; ; attempt++) {
    const ticket = `${process.pid}-${Date.now()}-${randomUUID()}`;
    writeFileSync(join(folder, ticket), '');
    try {
      const others = readdirSync(folder).filter((name) => name !== ticket);
      const holder = others.find(isValid);
      if (holder === undefined) {
        for (const name of others) rmSync(join(folder, name), { force: true });
        return await work();
      }
      if (attempt === 5)
        console.error(`Waiting for another installation, which holds ${join(folder, holder)} …`);
    } finally {
      rmSync(join(folder, ticket), { force: true });
    }
    await sleep(100 + 200 * Math.random());
  }
}

/** @param {string} ticket */
function isValid(ticket) {
  const [pid = 0, madeAtMs = 0] = ticket.split('-').map(Number);
  // In a container, every run has the same ID.
  if (pid === process.pid || Date.now() - madeAtMs > ticketLifeMs) return false;
  try {
    return process.kill(pid, 0);
  } catch (error) {
    // It is another user's process.
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}
