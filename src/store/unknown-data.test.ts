import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { keyKinds } from './unknown-data.ts';

test('backups know every key that this version writes', () => {
  const src = join(import.meta.dir, '..');
  const sources = [...new Bun.Glob('{store,maintenance}/**/*.{ts,lua}').scanSync(src)].filter(
    (path) => !path.endsWith('.test.ts'),
  );
  const text = sources.map((path) => readFileSync(join(src, path), 'utf8')).join('');
  const kinds = new Set([...text.matchAll(/(?:ROOT \.\. |\.key\()['`]([\w-]+)/g)].map(([, kind]) => kind));
  expect(kinds).toContain('markets');
  // No backup meets these names. `barrier` is a key that one script sets and deletes at once, and the other two are
  // Pub/Sub channels.
  expect([...kinds.difference(keyKinds)].sort()).toEqual(['barrier', 'finished-cursors', 'looks']);
});
