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

test.each(['a.example:ID:2027', 'ID'])(
  'variants of a table with IDs like %s are not retried one by one',
  (form) => {
    const failures = new Failures(join(tmpdir(), crypto.randomUUID()), 0, true);
    const failed = ['99901TX0010001-00', '99901TX0010001-01', '99901TX0010002-01'].map((id, line) => ({
      line,
      text: JSON.stringify({ objectId: form.replace('ID', id) }),
    }));
    expect(failures.listSeparate(failed)).toEqual([failed[2]]);
  },
);
