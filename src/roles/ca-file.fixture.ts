/**
 * For each line of its input, checks the CA file once, and prints what it has logged and whether it trusts each port in
 * its arguments. A process has only one set of trusted CAs, so the tests cannot do this in their own.
 */
import { once } from 'node:events';
import { connect, getCACertificates } from 'node:tls';
import { pino } from 'pino';
import { trackCaFile } from './ca-file.ts';

// The lists wrap their lines differently.
const list = (kind: 'bundled' | 'default') => getCACertificates(kind).map((pem) => pem.replace(/\s/g, ''));
const [publicCa = ''] = list('bundled');
const logged: string[] = [];
const logger = pino({}, { write: (line) => logged.push(JSON.parse(line).msg) });
const check = trackCaFile(process.env['NODE_EXTRA_CA_CERTS'] ?? '', logger);

async function tryBothClients(port: string): Promise<boolean[]> {
  const socket = connect(Number(port), '127.0.0.1');
  const attempts = [fetch(`https://127.0.0.1:${port}`, { keepalive: false }), once(socket, 'secureConnect')];
  const results = await Promise.allSettled(attempts);
  socket.destroy();
  return results.map(({ status }) => status === 'fulfilled');
}

for await (const _line of console) {
  check();
  const trusted = await Promise.all(process.argv.slice(2).map(tryBothClients));
  const hasPublicCa = list('default').includes(publicCa);
  console.log(JSON.stringify({ logged: logged.splice(0), trusted, hasPublicCa }));
}
