import { expect, test } from 'bun:test';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { getCACertificates } from 'node:tls';
import { atEnd, makeFolder } from '../../test/support/at-end.ts';
import { makeRenewableCa } from '../../test/support/renewable-ca.ts';

const cas = { own: makeRenewableCa('own'), next: makeRenewableCa('next'), system: makeRenewableCa('system') };
const { own, next, system } = cas;
const ports = Object.values(cas).map(({ server: tls }) => {
  const server = Bun.serve({ hostname: '127.0.0.1', port: 0, tls, fetch: () => new Response() });
  atEnd(() => server.stop(true));
  return `${server.port}`;
});

/** Starts a process whose CA file has this text. Returns a function that replaces the file, and lets the process look. */
async function start(first: string | undefined) {
  const folder = makeFolder();
  const [file, systemFile] = [join(folder, 'extra.crt'), join(folder, 'system.crt')];
  const write = (text) => (text === undefined ? rmSync(file, { force: true }) : writeFileSync(file, text));
  write(first);
  writeFileSync(systemFile, system.pem);
  const child = Bun.spawn([process.execPath, join(import.meta.dir, 'ca-file.fixture.ts'), ...ports], {
    env: { NODE_EXTRA_CA_CERTS: file, SSL_CERT_FILE: systemFile, SSL_CERT_DIR: folder },
    stdio: ['pipe', 'pipe', 'ignore'],
  });
  atEnd(() => child.kill());
  const lines = createInterface(Readable.from(child.stdout))[Symbol.asyncIterator]();
  return async (text: string | undefined) => {
    write(text);
    child.stdin.write('\n');
    const { logged, trusted, hasPublicCa } = JSON.parse((await lines.next()).value);
    expect(hasPublicCa).toBe(true);
    for (const [byFetch, byTls] of trusted) expect(byFetch).toBe(byTls);
    return { logged, trusted: Object.keys(cas).filter((_name, at) => trusted[at][0]) };
  };
}

const reloaded = ['CA file reloaded'];

test("trusts the file's new CAs in place of its former ones, and keeps the public and the system's", async () => {
  const first = `${own.pem}${getCACertificates('bundled')[0]}\n`;
  const change = await start(first);
  expect(await change(first)).toEqual({ logged: [], trusted: ['own', 'system'] });
  expect(await change(next.pem)).toEqual({ logged: reloaded, trusted: ['next', 'system'] });
  expect(await change(next.pem + own.pem)).toEqual({ logged: reloaded, trusted: ['own', 'next', 'system'] });
  expect(await change(own.pem)).toEqual({ logged: reloaded, trusted: ['own', 'system'] });
});

test('trusts an expired CA again once it is renewed with the same name and key', async () => {
  const expired = own.renew(Date.now() - 60_000);
  const change = await start(expired);
  expect(await change(expired)).toEqual({ logged: [], trusted: ['system'] });
  expect(await change(own.renew())).toEqual({ logged: reloaded, trusted: ['own', 'system'] });
});

test('keeps its CAs, and warns once, while the file is missing, empty, or invalid', async () => {
  const change = await start(own.pem);
  await change(own.pem);
  const halfWritten = next.pem + own.pem.slice(0, -100);
  const logged = ['CA file not reloaded, keeping the current CAs'];
  for (const text of [undefined, 'not a certificate', '', halfWritten]) {
    expect(await change(text)).toEqual({ logged, trusted: ['own', 'system'] });
    expect(await change(text)).toEqual({ logged: [], trusted: ['own', 'system'] });
  }
  expect(await change(next.pem)).toEqual({ logged: reloaded, trusted: ['next', 'system'] });
});

test('trusts a file that was missing at the start', async () => {
  const change = await start(undefined);
  expect(await change(undefined)).toEqual({ logged: [], trusted: ['system'] });
  expect(await change(own.pem)).toEqual({ logged: reloaded, trusted: ['own', 'system'] });
});
