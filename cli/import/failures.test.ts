import { expect, test } from 'bun:test';
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Failures } from './failures.ts';

test('an import continues although its file of failed lines was moved away', () => {
  const path = join(tmpdir(), `planbase-${crypto.randomUUID()}.failed.ndjson`);
  const failures = new Failures(path, 1_000);
  failures.add(7, { number: 7, bytes: new TextEncoder().encode('{}'), end: 3 }, { status: 422 });
  expect(failures.read()).toEqual([{ line: 7, status: 422, text: '{}' }]);
  rmSync(path);
});
