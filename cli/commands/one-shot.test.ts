import { afterAll, expect, test } from 'bun:test';
import { mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { root } from '../../local/program.ts';

const folder = realpathSync(mkdtempSync(join(tmpdir(), 'planbase-called-in-')));
afterAll(() => rmSync(folder, { recursive: true }));

/** Writes the command of docs/production.md, for this checkout. */
function writeCommand(): string {
  const settings = join(folder, 'planbase.env');
  const engines = 'REDIS_URL=redis://127.0.0.1\nELASTICSEARCH_URLS=http://127.0.0.1:9200\n';
  writeFileSync(settings, engines);
  const page = readFileSync(join(root, 'docs', 'production.md'), 'utf8');
  const script = /^#!\/bin\/sh\n[^`]+/m.exec(page)?.[0] ?? '';
  const command = join(folder, 'planbase');
  const text = script.replaceAll('/etc/planbase.env', settings).replaceAll('/opt/planbase/current', root);
  writeFileSync(command, text, { mode: 0o755 });
  return command;
}

test.each([
  ['./dev', () => join(root, 'dev')],
  ['the command of production.md', writeCommand],
])('%s looks for a backup in the folder where it is called', (_, locate) => {
  const { stderr } = Bun.spawnSync([locate(), 'restore', 'backup', '--check'], { cwd: folder });
  expect(`${stderr}`).toBe(`There is no complete backup in ${folder}/backup.\n`);
});
