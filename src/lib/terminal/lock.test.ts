import { Database } from 'bun:sqlite';
import { afterAll, expect, spyOn, test } from 'bun:test';
import { existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withLock } from './lock.ts';

const folder = mkdtempSync(join(tmpdir(), 'planbase-lock-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('a lock has one holder at a time, and waiting for it can be interrupted', async () => {
  const path = join(folder, 'some.lock');
  const [isHeld, end] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const events: string[] = [];
  const first = withLock(path, async () => {
    isHeld.resolve();
    await end.promise;
    events.push('first');
  });
  await isHeld.promise;
  const interrupt = new AbortController();
  const interrupted = withLock(path, async () => events.push('never'), interrupt.signal);
  const second = withLock(path, async () => events.push('second'));
  interrupt.abort(new Error('interrupted'));
  await expect(interrupted).rejects.toThrow('interrupted');
  end.resolve();
  await Promise.all([first, second]);
  expect(events).toEqual(['first', 'second']);
});

/** Starts a process that has `withLock`, and the lock's path as `path`. */
function startHolder(path: string, script: string) {
  const head = `import { withLock } from '${import.meta.dir}/lock.ts'; const path = ${JSON.stringify(path)};`;
  return Bun.spawn([process.execPath, '--eval', head + script], { env: {} });
}

test('a killed holder releases the lock, and the next one leaves nothing in a locked folder', async () => {
  const site = mkdtempSync(join(folder, 'site-'));
  const holder = startHolder(site, "await withLock(path, () => (console.log('held'), Bun.sleep(60_000)))");
  await holder.stdout.getReader().read();
  let isKilled = false;
  const next = withLock(site, async () => isKilled);
  await Bun.sleep(0);
  isKilled = true;
  holder.kill('SIGKILL');
  expect(await next).toBe(true);
  expect(readdirSync(site)).toEqual([]);
});

test('processes that take turns at a counter lose no count', async () => {
  const counter = Bun.file(join(folder, 'counter'));
  await counter.write('0');
  const script = `const file = () => Bun.file(${JSON.stringify(counter.name)});
    for (let turn = 0; turn < 100; turn++) await withLock(path, async () => file().write(String(1 + await file().json())));`;
  await Promise.all([1, 2, 3, 4].map(() => startHolder(join(folder, 'counter.lock'), script).exited));
  expect(await counter.text()).toBe('400');
});

test('a lock file that is removed just after it was opened is created again', async () => {
  const path = join(folder, 'removed.lock');
  const { fileControl } = Database.prototype;
  using spy = spyOn(Database.prototype, 'fileControl');
  spy.mockImplementationOnce(function (...args) {
    rmSync(path);
    return fileControl.apply(this, args);
  });
  expect(await withLock(path, async () => existsSync(path))).toBe(true);
});
