import { expect, test } from 'bun:test';
import { join } from 'node:path';
import { atEnd, makeFolder } from '../../../test/support/at-end.ts';

const folder = makeFolder();
const [key, cert] = [join(folder, 'key.pem'), join(folder, 'certificate.pem')];
// macOS's openssl would spell out the curve, which Bun rejects.
const request =
  'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve -nodes -subj /CN=insurer.invalid';
const names = ['-addext', 'subjectAltName=DNS:insurer.invalid,IP:127.0.0.1'];
expect(
  Bun.spawnSync(['openssl', ...request.split(' '), ...names, '-keyout', key, '-out', cert]).success,
).toBe(true);
const server = Bun.serve({
  hostname: '127.0.0.1',
  port: 0,
  tls: { key: Bun.file(key), cert: Bun.file(cert) },
  fetch: ({ headers, url }) =>
    url.endsWith('/moved')
      ? Response.redirect(`http://${headers.get('host')}/`)
      : new Response(headers.get('host')),
});
atEnd(() => server.stop(true));

/** Only a new process can trust another certificate. */
function runTrusting(script) {
  const prelude = `
    import { fetchFrom, guardFetch } from ${JSON.stringify(join(import.meta.dir, 'guarded-fetch.ts'))};
    const init = { headers: new Headers(), signal: new AbortController().signal };`;
  return Bun.spawn([process.execPath, '-e', prelude + script], {
    env: { NODE_EXTRA_CA_CERTS: cert },
  }).stdout.text();
}

test("connects to the address that was checked, and requires the certificate of the URL's host", async () => {
  const output = await runTrusting(`
    for (const host of ['insurer.invalid', 'other.invalid']) {
      const answer = fetchFrom(['127.0.0.1'], new URL('https://' + host + ':${server.port}/'), init);
      console.log(await answer.then((response) => response.text(), (error) => error.code));
    }`);
  expect(output).toBe(`insurer.invalid:${server.port}\nERR_TLS_CERT_ALTNAME_INVALID\n`);
});

test('an http:// address is requested over HTTPS, and so is one that it redirects to', async () => {
  const host = `127.0.0.1:${server.port}`;
  const script = `console.log(await (await guardFetch('https://${host}')('http://${host}/moved', init)).text());`;
  expect(await runTrusting(script)).toBe(`${host}\n`);
});
