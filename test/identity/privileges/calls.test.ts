import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { openSearch } from '../../../src/es/client.ts';
import { actions } from './actions.ts';

test('the privileges of every call to Elasticsearch are known', () => {
  const client = openSearch(['http://127.0.0.1:1'], 1);
  const files = [...new Bun.Glob('{src,files,quotes,cli}/**/*.ts').scanSync()].filter(
    (file) => !file.includes('.test.'),
  );
  const calls = files
    .map((file) => readFileSync(file, 'utf8'))
    .filter((text) => /\bSearch\b|\bEngines\b|openSearch/.test(text))
    .flatMap((text) => [...text.matchAll(/\bsearch((?:\s*\.\w+){1,2})[(<]/g)])
    .map(([, path]) => path.replaceAll(/\s/g, '').slice(1))
    .filter(
      (call) =>
        call.split('.')[0] in client &&
        !/^(close$|countFallback$|listJoinShortcuts$|names\.|fields\.)/.test(call),
    );
  expect([...new Set(calls)].sort()).toEqual(Object.keys(actions).sort());
  const raw = files.filter((file) => readFileSync(file, 'utf8').includes('transport.request('));
  expect(raw).toEqual(['src/es/bulk.ts']);
});
