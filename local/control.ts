import { existsSync } from 'node:fs';
import { createConnection } from 'node:net';
import { dirname } from 'node:path';
import { ExplainedError } from '../src/lib/explained-error.ts';
import { hasServers, program } from '../src/lib/terminal/program.ts';
import { makeFolder, openInstance } from './instance.ts';
import type { PartEvent } from './part.ts';
import {
  type Controlled,
  type InstanceStatus,
  type Message,
  messageReader,
  type Request,
} from './supervisor/protocol.ts';

/**
 * A connection to the supervisor of a running instance. Every call rejects when the supervisor exits, except `down`,
 * which resolves then.
 */
export interface Control extends Controlled {
  /** The variables that ./dev env prints, such as API_URL. */
  readonly env: Readonly<Record<string, string>>;
  /** Makes the instance stop when this connection closes for any reason. */
  hold(): Promise<void>;
  /** Reverts `hold`. */
  release(): Promise<void>;
  /** Calls `onEvent` for every change of a part's state. */
  watch(onEvent: (event: PartEvent) => void): Promise<void>;
  /** Resolves when the supervisor has exited or `close` was called. */
  readonly closed: Promise<void>;
  close(): void;
}

/**
 * Connects to the supervisor of an instance. Throws an ExplainedError if the instance is not running.
 *
 *     const local = await connect('test');
 *     await local.kill('search-consumer-1', 'SIGKILL');
 *     await local.ready('search-consumer-1');
 */
export async function connect(instanceName: string): Promise<Control> {
  const control = await tryConnect(instanceName);
  if (control === undefined)
    throw new ExplainedError(`The instance ${instanceName} is not running. Start it with ${program} up.`);
  return control;
}

/** A supervisor that does not answer within this time counts as down. */
const answersWithinMs = 15_000;

/** Connects to the supervisor of an instance. Returns undefined if the instance is not running. */
export async function tryConnect(instanceName: string): Promise<Control | undefined> {
  if (!hasServers) return undefined;
  const { socketPath, folder } = openInstance(instanceName, process.env);
  // In /tmp, another user could have created the socket.
  if (dirname(socketPath) !== folder && existsSync(dirname(socketPath))) makeFolder(dirname(socketPath));
  const socket = createConnection(socketPath);
  const pending = new Map<number, PromiseWithResolvers<InstanceStatus | undefined>>();
  const { promise: closed, resolve: onClosed } = Promise.withResolvers<void>();
  let onEvent = (_event: PartEvent) => {};
  let lastId = 0;

  const hasExited = () => new ExplainedError(`The supervisor has exited. Run ${program} down to clean up.`);
  const send = async (op: Request['op'], more: Partial<Request> = {}) => {
    if (socket.destroyed) throw hasExited();
    const id = ++lastId;
    const response = Promise.withResolvers<InstanceStatus | undefined>();
    pending.set(id, response);
    socket.write(`${JSON.stringify({ id, op, ...more })}\n`);
    return response.promise;
  };
  const run = async (op: Request['op'], more?: Partial<Request>) => void (await send(op, more));
  const status = async () => {
    const answer = await send('status');
    if (answer === undefined) throw new Error('The supervisor answered without a status.');
    return answer;
  };
  const receive = (message: Message) => {
    if ('event' in message) return onEvent(message.event);
    const response = pending.get(message.id);
    pending.delete(message.id);
    if (message.ok) response?.resolve(message.status);
    else response?.reject(new ExplainedError(message.error));
  };
  socket.setEncoding('utf8');
  socket.on('data', messageReader(receive));
  socket.on('error', () => socket.destroy());
  socket.on('close', () => {
    for (const { reject } of pending.values()) reject(hasExited());
    pending.clear();
    onClosed();
  });

  const timeout = setTimeout(() => socket.destroy(), answersWithinMs);
  const first = await status().catch(() => undefined);
  clearTimeout(timeout);
  if (first === undefined) return undefined;
  return {
    env: first.env,
    status,
    start: (part) => run('start', { part }),
    stop: (part) => run('stop', { part }),
    ready: (part) => run('ready', { part }),
    kill: (part, signal) => run('kill', { part, signal }),
    hold: () => run('hold'),
    release: () => run('release'),
    async down() {
      await run('down');
      await closed;
    },
    async watch(listener) {
      onEvent = listener;
      await run('watch');
    },
    closed,
    close: () => socket.destroy(),
  };
}
