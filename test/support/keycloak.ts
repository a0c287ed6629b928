/** Follows the Keycloak steps of docs/operate/sign-in.md, with the requests that Keycloak's console would send. */
import { createHash } from 'node:crypto';
import realmFile from '../../examples/keycloak-realm.json';
import { atEnd } from './at-end.ts';
import { documented, withIssuer } from './documented-issuers.ts';
import { keycloak } from './keycloak-server.ts';
import { unique } from './plans.ts';

/** Each password is the username. `ann` is called Ann Example, and so on. */
const people = {
  rae: { role: 'reader', isMember: true },
  ann: { role: 'editor', isMember: true },
  olive: { role: 'operator', isMember: true },
  mel: { role: undefined, isMember: true },
  ned: { role: 'editor', isMember: false },
  nobody: { role: undefined, isMember: false },
} as const;

export type Person = keyof typeof people;
type Form = Record<string, string>;
type Admin = ReturnType<typeof toAdmin>;

/**
 * Imports the realm file under a new name, and adds an organization, the people, and the job `nightly`, an editor whose
 * secret is its name. The realm is removed `atEnd`.
 *
 * @param api where the page is served
 * @param changes to the realm's settings, such as `accessTokenLifespan`
 */
export async function createRealm(api: string, changes: object = {}) {
  const realm = `test-${unique()}`;
  const [issuer, org] = [`${keycloak}/realms/${realm}`, `${realm}.example`];
  await toAdmin('')('POST', '', { ...realmFile, ...changes, realm });
  const admin = toAdmin(`/${realm}`);
  atEnd(() => admin('DELETE', ''));
  const [web] = await admin<{ id: string }[]>('GET', '/clients?clientId=planbase-web');
  await admin('PUT', `/clients/${web?.id}`, { ...web, rootUrl: api });
  await addPeople(admin, org);
  await addJob(admin, org);
  const page = { client_id: 'planbase-web', redirect_uri: `${api}/explore` };
  const job = { grant_type: 'client_credentials', client_id: 'nightly', client_secret: 'nightly' };
  return {
    issuer,
    org,
    admin,
    /** The settings that the manual gives for Keycloak. */
    settings: withIssuer(documented('Keycloak'), issuer),
    /** Returns an access token, like `asJob`. */
    asPerson: (name: Person, scope: string, client = page) => signIn(issuer, name, { ...client, scope }),
    asJob: (scope: string) => requestToken(issuer, { ...job, scope }),
  };
}

async function addPeople(admin: Admin, org: string): Promise<void> {
  const orgId = await admin('POST', '/organizations', { name: org, alias: org, domains: [{ name: org }] });
  for (const [username, { role, isMember }] of Object.entries(people)) {
    const id = await admin('POST', '/users', {
      username,
      enabled: true,
      firstName: username.replace(/^./, (letter) => letter.toUpperCase()),
      lastName: 'Example',
      email: `${username}@people.example`,
      credentials: [{ type: 'password', value: username }],
    });
    if (role !== undefined) await assignRole(admin, id, role);
    if (isMember) await admin('POST', `/organizations/${orgId}/members`, id);
  }
}

async function addJob(admin: Admin, org: string): Promise<void> {
  const id = await admin('POST', '/clients', {
    clientId: 'nightly',
    secret: 'nightly',
    serviceAccountsEnabled: true,
    standardFlowEnabled: false,
  });
  await admin('POST', `/clients/${id}/protocol-mappers/models`, {
    name: 'organization',
    protocol: 'openid-connect',
    protocolMapper: 'oidc-hardcoded-claim-mapper',
    config: { 'claim.name': 'organization', 'claim.value': org, 'access.token.claim': 'true' },
  });
  const account = await admin<{ id: string }>('GET', `/clients/${id}/service-account-user`);
  await assignRole(admin, account.id, 'editor');
}

async function assignRole(admin: Admin, user: string, role: string): Promise<void> {
  await admin('POST', `/users/${user}/role-mappings/realm`, [await admin<object>('GET', `/roles/${role}`)]);
}

/** Returns a function that calls the admin API. It returns the body of a GET, or else the ID of what it has created. */
function toAdmin(base: string) {
  const login = { grant_type: 'password', client_id: 'admin-cli', username: 'admin', password: 'admin' };
  let token = '';
  return async <Result = string>(method: string, path: string, body?: unknown): Promise<Result> => {
    const send = () =>
      fetch(`${keycloak}/admin/realms${base}${path}`, {
        method,
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify(body),
      });
    let response = await send();
    if (response.status === 401) {
      token = await requestToken(`${keycloak}/realms/master`, login);
      response = await send();
    }
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${await response.text()}`);
    const id = response.headers.get('location')?.split('/').at(-1);
    // The caller knows what it has asked for.
    return (method === 'GET' ? await response.json() : id) as Result;
  };
}

/** Fills in Keycloak's forms without a browser. */
async function signIn(issuer: string, name: Person, request: Form): Promise<string> {
  const verifier = crypto.randomUUID() + crypto.randomUUID();
  const query = new URLSearchParams({
    ...request,
    response_type: 'code',
    code_challenge: createHash('sha256').update(verifier).digest('base64url'),
    code_challenge_method: 'S256',
  });
  let response = await fetch(`${issuer}/protocol/openid-connect/auth?${query}`, { redirect: 'manual' });
  const cookies = response.headers.getSetCookie().map((cookie) => cookie.split(';')[0]);
  // One form asks for the username, and the next one for the password.
  for (let form = 0; form < 2 && response.ok; form++) {
    const [, action = ''] = /action="([^"]+)"/.exec(await response.text()) ?? [];
    response = await fetch(action.replaceAll('&amp;', '&'), {
      method: 'POST',
      redirect: 'manual',
      headers: { cookie: cookies.join('; ') },
      body: new URLSearchParams({ username: name, password: name }),
    });
  }
  const answer = URL.parse(response.headers.get('location') ?? '')?.searchParams;
  const code = answer?.get('code');
  if (!code) throw new Error(`Keycloak refused the sign-in: ${answer?.get('error') ?? response.status}`);
  return await requestToken(issuer, {
    ...request,
    grant_type: 'authorization_code',
    code,
    code_verifier: verifier,
  });
}

export async function requestToken(issuer: string, form: Form): Promise<string> {
  const body = new URLSearchParams(form);
  const response = await fetch(`${issuer}/protocol/openid-connect/token`, { method: 'POST', body });
  if (!response.ok) throw new Error(`Keycloak refused a token: ${await response.text()}`);
  // RFC 6749 §5.1.
  return ((await response.json()) as { access_token: string }).access_token;
}
