/** Preload this into a role, and its last log line lists the modules that it has loaded. */
import { writeSync } from 'node:fs';
import { relative } from 'node:path';

process.on('exit', () => {
  // The process that builds the page inherits the preload.
  if (!Bun.main.endsWith('src/main.ts')) return;
  const paths = Object.keys(require.cache).map((path) => relative('.', path));
  const modules = paths.filter((path) => /^(src|files|quotes)\//.test(path));
  writeSync(1, `${JSON.stringify({ msg: 'modules', modules })}\n`);
});
