import { afterEach, expect, test } from 'bun:test';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { TcpProxy } from './tcp-proxy.ts';

const open: { close(): void }[] = [];
afterEach(() => {
  for (const each of open.splice(0)) each.close();
});

/** Starts an echo server and a proxy to it. */
async function echo(): Promise<{ proxy: TcpProxy; received: string[] }> {
  const received: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.on('data', (bytes) => {
      received.push(String(bytes));
      socket.write(bytes);
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const proxy = await TcpProxy.to((server.address() as AddressInfo).port);
  open.push(proxy, server);
  return { proxy, received };
}

async function client(proxy: TcpProxy): Promise<Socket> {
  const socket = connect(proxy.port, '127.0.0.1');
  socket.on('error', () => {});
  await once(socket, 'connect');
  return socket;
}

async function answer(socket: Socket): Promise<string> {
  return String((await once(socket, 'data'))[0]);
}

test('a cut proxy closes connections and refuses new ones, until all its cuts have ended', async () => {
  const { proxy } = await echo();
  const before = await client(proxy);
  before.write('hello');
  expect(await answer(before)).toBe('hello');
  const heals = [proxy.disturb('cut'), proxy.disturb('cut')];
  await once(before, 'close');
  for (const heal of heals) {
    const meanwhile = await client(proxy);
    await once(meanwhile, 'close');
    heal();
  }
  const after = await client(proxy);
  after.write('again');
  expect(await answer(after)).toBe('again');
  after.destroy();
});

test('a hanging proxy forwards nothing until it recovers, then everything in order', async () => {
  const { proxy, received } = await echo();
  const before = await client(proxy);
  before.write('one');
  await answer(before);
  const heal = proxy.disturb('hang');
  before.write('two');
  const meanwhile = await client(proxy);
  meanwhile.write('three');
  const ended = await client(proxy);
  ended.end('four');
  // A round trip through an undisturbed proxy gives the data time to arrive.
  const other = await echo();
  const elsewhere = await client(other.proxy);
  elsewhere.write('elsewhere');
  await answer(elsewhere);
  expect(received).toEqual(['one']);
  const both = Promise.all([answer(before), answer(meanwhile)]);
  heal();
  expect(await both).toEqual(['two', 'three']);
  before.write('five');
  expect(await answer(before)).toBe('five');
  expect(received.toSorted()).toEqual(['five', 'four', 'one', 'three', 'two']);
  for (const socket of [before, meanwhile, elsewhere]) socket.destroy();
});

test('a mute proxy forwards requests at once, but delays responses', async () => {
  const { proxy, received } = await echo();
  const socket = await client(proxy);
  socket.write('one');
  await answer(socket);
  const heal = proxy.disturb('mute');
  let answered = false;
  const delayed = answer(socket).finally(() => {
    answered = true;
  });
  socket.write('two');
  while (received.length < 2) await Bun.sleep(1);
  expect(received).toEqual(['one', 'two']);
  expect(answered).toBe(false);
  heal();
  expect(await delayed).toBe('two');
  socket.destroy();
});

test('a slow proxy keeps answering, and reports whole lines of requests', async () => {
  const { proxy } = await echo();
  const lines: string[] = [];
  proxy.onRequestLine((line) => lines.push(line));
  const heal = proxy.disturb('slow', 10);
  const socket = await client(proxy);
  for (const part of ['one\ntw', 'o\n']) {
    socket.write(part);
    expect(await answer(socket)).toBe(part);
  }
  heal();
  expect(lines).toEqual(['one', 'two']);
});
