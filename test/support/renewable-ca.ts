import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { atEnd, makeFolder } from './at-end.ts';
import { freePort } from './ports.ts';

const dayMs = 86_400_000;
/** `openssl ca` needs a file, and is the only command of OpenSSL 3.0 that takes an exact end. */
const configuration = `[ca]
default_ca = test
[test]
database = index
serial = serial
new_certs_dir = .
unique_subject = no
default_md = sha256
policy = names
x509_extensions = extensions
[names]
commonName = supplied
[extensions]
basicConstraints = critical,CA:TRUE
`;

/** Creates a private CA, and a certificate of it for 127.0.0.1 that every renewal of the CA keeps valid. */
export function makeRenewableCa(name: string) {
  const folder = makeFolder();
  const read = (file: string) => readFileSync(join(folder, file), 'utf8');
  const openssl = (words: string) => {
    const { success, stderr } = Bun.spawnSync(['openssl', ...words.split(' ')], { cwd: folder });
    if (!success) throw new Error(`openssl failed: ${stderr}`);
  };
  for (const [file, text] of Object.entries({ configuration, index: '', serial: '01' }))
    writeFileSync(join(folder, file), text);
  const request = 'req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes';
  openssl(`${request} -subj /CN=${name} -keyout ca.key -out ca.csr`);
  const toDate = (ms: number) => `${new Date(ms).toISOString().slice(2, 19).replace(/\D/g, '')}Z`;
  /** Returns a new certificate of the CA, with the same name and key, that expires at this time. */
  const renew = (endsMs = Date.now() + dayMs) => {
    const dates = `-startdate ${toDate(Date.now() - dayMs)} -enddate ${toDate(endsMs)}`;
    openssl(`ca -config configuration -batch -selfsign -keyfile ca.key -in ca.csr -out ca.crt ${dates}`);
    return read('ca.crt');
  };
  const pem = renew();
  const extensions = '-addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE';
  openssl(`${request} -x509 -subj /CN=server -CA ca.crt -CAkey ca.key ${extensions} -keyout key -out cert`);
  return { pem, renew, server: { cert: read('cert'), key: read('key') } };
}

/** Puts TLS in front of an HTTP server on this machine. It is stopped `atEnd`. */
export async function startTlsFront(target: string, first: { cert: string; key: string }) {
  const port = freePort();
  const { hostname, port: targetPort } = new URL(target);
  const listen = async (certificate: typeof first) => {
    const sockets = new Set<{ destroy(): void }>();
    const server = createServer(certificate, (client) => {
      const upstream = connect(Number(targetPort), hostname);
      client.pipe(upstream).pipe(client);
      client.on('error', () => upstream.destroy());
      upstream.on('error', () => client.destroy());
      sockets.add(client).add(upstream);
    });
    await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve));
    return () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    };
  };
  let stop = await listen(first);
  atEnd(() => stop());
  return {
    url: `https://127.0.0.1:${port}`,
    /** Ends all connections and TLS sessions, so that clients must verify this certificate. */
    async restart(certificate: typeof first) {
      stop();
      stop = await listen(certificate);
    },
  };
}
