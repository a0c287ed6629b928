import { afterAll, expect, test } from 'bun:test';
import { cpSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openInstance } from '../instance.ts';
import { hasClassArchive } from './class-archive.ts';
import { classArchive, elasticsearchHome } from './elasticsearch-home.ts';
import { noticeMove } from './place.ts';

const top = mkdtempSync(join(tmpdir(), 'planbase-place-'));
afterAll(() => rmSync(top, { recursive: true }));

const open = (name: string, engines = name) => ({
  ...openInstance('dev', process.env),
  folder: join(top, name),
  engineFolder: join(top, engines, 'data'),
});
const notice = (instance: ReturnType<typeof open>) => noticeMove(instance, () => {});
const queues = (name: string) => join(top, name, 'data', 'rabbitmq', 'mnesia');

test('RabbitMQ begins without data after a move, and only then', () => {
  notice(open('a'));
  mkdirSync(queues('a'), { recursive: true });
  notice(open('a'));
  expect(existsSync(queues('a'))).toBe(true);
  renameSync(join(top, 'a'), join(top, 'b'));
  notice(open('b'));
  expect(existsSync(queues('b'))).toBe(false);
  expect(existsSync(join(top, 'b', 'data', 'rabbitmq'))).toBe(true);
});

test('a moved instance refuses to start while its data is still in the old place', () => {
  notice(open('c', 'elsewhere'));
  mkdirSync(queues('elsewhere'), { recursive: true });
  renameSync(join(top, 'c'), join(top, 'd'));
  expect(() => notice(open('d'))).toThrow(`still in ${join(top, 'elsewhere', 'data')}`);
  cpSync(join(top, 'elsewhere', 'data'), join(top, 'd', 'data'), { recursive: true });
  notice(open('d'));
});

test('an archive of Java classes is only used where it was made', () => {
  const moved = { ...openInstance('dev', process.env), cacheFolder: join(top, 'cache') };
  const former = { ...moved, cacheFolder: `/former${moved.cacheFolder}` };
  mkdirSync(moved.cacheFolder);
  expect(hasClassArchive(moved)).toBe(false);
  writeFileSync(classArchive(moved), `3\0\0\0${elasticsearchHome(former)}/lib/a.jar\0`);
  expect(hasClassArchive(moved)).toBe(false);
  writeFileSync(classArchive(moved), `3\0\0\0${elasticsearchHome(moved)}/lib/a.jar\0`);
  expect(hasClassArchive(moved)).toBe(true);
});
