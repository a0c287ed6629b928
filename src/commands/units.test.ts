import { afterAll, expect, test } from 'bun:test';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';

const folder = mkdtempSync(join(tmpdir(), 'units-'));
afterAll(() => rmSync(folder, { recursive: true }));

const settings = join(folder, 'planbase.env');
writeFileSync(
  settings,
  `REDIS_URL=redis://127.0.0.1
RABBITMQ_URL=amqp://127.0.0.1
ELASTICSEARCH_URLS=http://127.0.0.1:9200
AUTH_ISSUER=https://issuer.example
`,
);

function makeUnits(env: Readonly<Record<string, string>> = {}, file = settings) {
  const command = [`--env-file=${settings}`, 'src/main.ts', 'units', folder, '--settings', file];
  const { exitCode, stdout, stderr } = Bun.spawnSync([process.execPath, ...command], {
    env: { PATH: process.env['PATH'], ...env },
  });
  return { exitCode, output: `${stdout}${stderr}` };
}

test('writes units that systemd accepts, with a port for each process', () => {
  expect(makeUnits()).toEqual({ exitCode: 0, output: expect.stringContaining('systemctl enable --now') });
  const relay = readFileSync(join(folder, 'planbase-relay@.service'), 'utf8');
  expect(relay).toContain(' HEALTH_PORT=808%i ');
  expect(readFileSync(join(folder, 'planbase-api@.service'), 'utf8')).toContain(' API_HEALTH_PORT=811%i ');
  // Some machines have no systemd, and so no systemd-analyze.
  if (Bun.which('systemd-analyze') === null) return;
  const names = ['api', 'relay', 'search-consumer', 'history-consumer'].map(
    (role) => `planbase-${role}@1.service`,
  );
  const verified = Bun.spawnSync(['systemd-analyze', 'verify', '--man=no', 'planbase.target', ...names], {
    env: { ...process.env, SYSTEMD_UNIT_PATH: `${folder}:` },
  });
  expect([verified.exitCode, `${verified.stderr}`]).toEqual([0, '']);
});

test('units name the file with the settings by its absolute path', () => {
  expect(makeUnits({}, relative('.', settings)).exitCode).toBe(0);
  expect(readFileSync(join(folder, 'planbase-api@.service'), 'utf8')).toContain(
    `EnvironmentFile=${settings}\n`,
  );
});

test('warns if the file with the settings does not exist', () => {
  const missing = join(folder, 'missing.env');
  expect(makeUnits({}, missing)).toEqual({
    exitCode: 0,
    output: expect.stringContaining(`${missing} does not exist`),
  });
});

test('refuses an API port that another process would use', () => {
  expect(makeUnits({ API_PORT: '8092' })).toEqual({
    exitCode: 2,
    output: expect.stringContaining('API_PORT is one of the health ports, 8081 to 8119'),
  });
});
