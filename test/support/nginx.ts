import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { findProgram } from '../../local/programs.ts';
import { atEnd, makeFolder } from './at-end.ts';
import { freePort } from './redis.ts';
import { until } from './until.ts';

const included = `"${resolve('compose/proxy/planbase.conf')}"`;

/**
 * Starts nginx with `compose/proxy/nginx.conf` in front of two API processes, and waits until it responds. Returns its
 * URL. It is stopped `atEnd`.
 *
 * @param changes further texts of that file, each with its replacement
 */
export async function startNginx(
  upstreams: readonly [string, string],
  changes: Readonly<Record<string, string>> = {},
): Promise<string> {
  const port = freePort();
  const folder = makeFolder();
  const servers = upstreams.map((url) => `server ${new URL(url).host} max_fails=1 fail_timeout=2s;`);
  // Debian's nginx does not support `resolve`.
  const replaced = {
    'server api:8080 max_fails=1 fail_timeout=2s resolve;': servers.join(' '),
    'listen 8080': `listen 127.0.0.1:${port}`,
    '/etc/nginx/planbase.conf': included,
    ...changes,
  };
  let text = await readFile('compose/proxy/nginx.conf', 'utf8');
  for (const [from, to] of Object.entries(replaced)) {
    if (text.split(from).length !== 2) throw new Error(`nginx.conf must contain this exactly once: ${from}`);
    text = text.replace(from, to);
  }
  text = text.replaceAll('/tmp/nginx', `${folder}/nginx`);
  return run(folder, text, `http://127.0.0.1:${port}`);
}

/** Starts nginx like `startNginx`, with the site of docs/operate/systemd.md and a certificate of its own. */
export async function startSite(upstream: string): Promise<string> {
  const port = freePort();
  const folder = makeFolder();
  const page = await readFile('docs/operate/systemd.md', 'utf8');
  const site = /```nginx\n(.*?)```/s.exec(page)?.[1] ?? '';
  const [key, certificate] = [join(folder, 'key.pem'), join(folder, 'certificate.pem')];
  const request = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];
  const made = Bun.spawnSync([
    'openssl',
    ...request,
    '-subj',
    '/CN=localhost',
    '-keyout',
    key,
    '-out',
    certificate,
  ]);
  if (!made.success) throw new Error(`${made.stderr}`);
  const text = site
    .replace('127.0.0.1:8080', new URL(upstream).host)
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replace(/(?<=ssl_certificate )\S+(?=;)/, certificate)
    .replace(/(?<=ssl_certificate_key )\S+(?=;)/, key)
    .replace('/opt/planbase/current/compose/proxy/planbase.conf', included);
  return run(folder, toConfiguration(folder, text), `https://127.0.0.1:${port}`);
}

/** Starts nginx like `startNginx`, but with its own defaults, such as bodies of at most 1 MiB, and these directives. */
export function startPlainNginx(upstream: string, directives: string): Promise<string> {
  const address = `127.0.0.1:${freePort()}`;
  const folder = makeFolder();
  const location = `proxy_pass ${upstream}; proxy_http_version 1.1; ${directives}`;
  const site = `server { listen ${address}; access_log off; location / { ${location} } }`;
  return run(folder, toConfiguration(folder, site), `http://${address}`);
}

/** Returns a whole configuration with this site, which keeps its files in the folder. */
function toConfiguration(folder: string, site: string): string {
  const paths = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${folder}/nginx-${name};`,
  );
  return `pid ${folder}/pid;\nevents {}\nhttp {\n${paths.join('\n')}\n${site}}\n`;
}

/** Runs nginx with this configuration. Returns the URL. */
async function run(folder: string, text: string, url: string): Promise<string> {
  const file = join(folder, 'nginx.conf');
  await writeFile(file, text);
  const nginx = findProgram('nginx') ?? 'nginx';
  const server = Bun.spawn([nginx, '-e', 'stderr', '-c', file, '-g', 'daemon off; master_process off;'], {
    stdout: 'ignore',
    stderr: 'ignore',
  });
  atEnd(async () => {
    server.kill();
    await server.exited;
  });
  const tls = { rejectUnauthorized: false };
  await until('nginx responds', 10_000, async () => (await fetch(`${url}/livez`, { tls })).ok);
  return url;
}
