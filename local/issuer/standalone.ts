/**
 * The development issuer for containers: `bun local/issuer/standalone.ts`. ISSUER_URL is its own address, and
 * ISSUER_API_URL that of the API, whose documentation page signs users in. The secret of the client `planbase-dev` is in
 * ISSUER_CLIENT_SECRET, or in the file that ISSUER_CLIENT_SECRET_FILE names. Its keys are in memory, so tokens become
 * invalid when it restarts.
 */
import { readFileSync } from 'node:fs';
import { makePassword, makeSigningKey } from '../secrets.ts';
import { serveIssuer } from './provider.ts';

const settings = {
  issuer: requireVariable('ISSUER_URL'),
  apiUrl: requireVariable('ISSUER_API_URL'),
  browserUrl: process.env['ISSUER_BROWSER_URL'],
  pageUrl: process.env['ISSUER_PAGE_URL'],
  orgClaim: process.env['AUTH_ORG_CLAIM'],
  signingKey: makeSigningKey(),
  clientSecret:
    process.env['ISSUER_CLIENT_SECRET'] ||
    readFileSync(requireVariable('ISSUER_CLIENT_SECRET_FILE'), 'utf8').trim(),
  cookieKey: makePassword(),
};
serveIssuer(settings, '0.0.0.0');

function requireVariable(name: string): string {
  const value = process.env[name];
  if (!value) throw new Error(`${name} is missing`);
  return value;
}
