import { chmodSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { toReason } from '../../src/lib/error-reason.ts';
import type { PartEvent } from '../part.ts';
import {
  type Controlled,
  type InstanceStatus,
  type Message,
  messageReader,
  type Request,
} from './protocol.ts';

/** Listens on the control socket. Only its owner can connect. */
export async function serveControl(path: string, controlled: Controlled) {
  const watchers = new Set<Socket>();
  const holders = new Set<Socket>();
  const perform = async (socket: Socket, request: Request): Promise<InstanceStatus | undefined> => {
    const { op, part = '', signal = 'SIGKILL' } = request;
    if (op === 'status') return controlled.status();
    if (op === 'watch') watchers.add(socket);
    else if (op === 'hold') holders.add(socket);
    else if (op === 'release') holders.delete(socket);
    else if (op in controlled) await controlled[op](part, signal);
    else throw new Error(`There is no operation ${JSON.stringify(request)}.`);
    return undefined;
  };
  const server = createServer((socket) => {
    const send = (message: Message) => socket.write(`${JSON.stringify(message)}\n`);
    const answer = (request: Request) =>
      perform(socket, request).then(
        (status) => send({ id: request.id, ok: true, ...(status && { status }) }),
        (error) => send({ id: request.id, ok: false, error: toReason(error) }),
      );
    socket.setEncoding('utf8');
    socket.on('data', messageReader(answer));
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      watchers.delete(socket);
      if (holders.delete(socket)) void controlled.down();
    });
  });
  // A starting supervisor holds the lock on the instance, so an existing socket belongs to a dead supervisor.
  rmSync(path, { force: true });
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(path, resolve);
  });
  chmodSync(path, 0o600);
  return {
    broadcast(event: PartEvent) {
      for (const socket of watchers) socket.write(`${JSON.stringify({ event })}\n`);
    },
    close() {
      server.close();
      rmSync(path, { force: true });
    },
  };
}
