import { createHash } from 'node:crypto';
import type { Engine } from './engine.ts';

/** Signs in as the page at `api` does, outside of Docker's network. Returns the status of a request with that token. */
export async function signIn(engine: Engine, api: string): Promise<string> {
  const jar = `/tmp/cookies-${crypto.randomUUID()}`;
  const curl = (...args: string[]) =>
    engine.run(['curl', '-sS', '--fail-with-body', '--location', '-b', jar, '-c', jar, ...args]);
  const visit = (...args: string[]) => curl('-o', '/dev/null', '-w', '%{url_effective}', ...args);
  const page = await curl(`${api}/explore`);
  const read = (name: string) => new RegExp(`data-${name}="([^"]+)"`).exec(page)[1];
  const client = { client_id: read('client-id'), redirect_uri: `${api}/explore` };
  const verifier = 'v'.repeat(43);
  const request = new URLSearchParams({
    ...client,
    response_type: 'code',
    scope: read('scopes'),
    code_challenge: createHash('sha256').update(verifier).digest('base64url'),
    code_challenge_method: 'S256',
  });
  const form = await visit(`${read('authorization-url')}?${request}`);
  const code = new URL(await visit(form, '-d', 'subject=developer')).searchParams.get('code');
  const grant = new URLSearchParams({
    ...client,
    grant_type: 'authorization_code',
    code,
    code_verifier: verifier,
  });
  const { access_token } = JSON.parse(
    await curl(read('token-url'), '-H', `Origin: ${api}`, '-d', `${grant}`),
  );
  return curl(`${api}/v1/plans`, '--oauth2-bearer', access_token, '-o', '/dev/null', '-w', '%{http_code}');
}
