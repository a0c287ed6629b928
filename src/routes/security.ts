import { bearer } from '@elysiajs/bearer';
import { Elysia } from 'elysia';
import { normalizeBearer } from '../auth/authenticate.ts';
import type { AuthenticationFailure } from '../auth/principal.ts';
import { HttpProblemError } from './answer.ts';

/**
 * The bearer plugin also looks for a token in the query and the body, but tokens in URLs end up in logs (RFC 6750
 * §5.3). So we give it a parameter name that no query or form can contain: a lone surrogate.
 */
const nowhere = '\uD800';

/**
 * By itself, the plugin is case-sensitive and accepts `Bearerabc`. So a hook removes invalid headers first, and writes
 * all others in one spelling.
 */
const app = new Elysia()
  .onRequest(({ request }) => {
    const { headers } = request;
    const normalized = normalizeBearer(headers.get('authorization') ?? '');
    if (normalized === undefined) headers.delete('authorization');
    else headers.set('authorization', normalized);
  })
  .use(bearer({ extract: { header: 'Bearer', query: nowhere, body: nowhere } }))
  .get('/', ({ bearer }) => bearer ?? '');

/**
 * Returns the token of an `Authorization` header; undefined if there is none. The plugin is a separate app, because on
 * the routes it would read all headers and the query of every request.
 */
export async function extractBearer(authorization: string): Promise<string | undefined> {
  const response = await app.handle(new Request('http://localhost/', { headers: { authorization } }));
  const token = await response.text();
  return token === '' ? undefined : token;
}

/**
 * Returns the 401 of a request without a valid token, with a challenge (RFC 6750 §3).
 *
 * @param realm names the protected space (RFC 9110 §11.5)
 */
export function unauthorized({ code, detail }: AuthenticationFailure, realm: string): HttpProblemError {
  // RFC 6750 §3.1: without credentials the challenge carries no error.
  const error: Record<string, string> =
    code === 'unauthenticated' ? {} : { error: 'invalid_token', error_description: detail };
  return new HttpProblemError(code, {
    detail,
    headers: { 'www-authenticate': challenge({ realm, ...error }) },
  });
}

/** Returns the 403 of a token that lacks one of the scopes. */
export function insufficient(scopes: readonly string[], realm: string): HttpProblemError {
  const scope = scopes.join(' ');
  return new HttpProblemError('insufficient-scope', {
    detail: `The token needs the ${scope} scope.`,
    headers: { 'www-authenticate': challenge({ realm, error: 'insufficient_scope', scope }) },
  });
}

/** Characters that RFC 6750 §3 forbids in `error_description`. Our other values never contain them. */
const forbidden = /[^\x20-\x21\x23-\x5B\x5D-\x7E]/g;

function challenge(parameters: Readonly<Record<string, string>>): string {
  const written = Object.entries(parameters).map(
    ([name, value]) => `${name}="${value.replaceAll(forbidden, '')}"`,
  );
  return `Bearer ${written.join(', ')}`;
}
