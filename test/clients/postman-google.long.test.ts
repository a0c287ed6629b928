/**
 * Follows the Postman steps of docs/operate/sign-in.md as an editor of acme.com, with a stand-in for Google. Newman sends
 * the collection's requests. It cannot sign in, so the test makes those requests with the collection's settings.
 */
import { expect, test } from 'bun:test';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { files } from '../../contracts/postman/write.ts';
import { atEnd, makeFolder } from '../support/at-end.ts';
import { readEnd } from '../support/command.ts';
import { documented, startStrictIssuer, withIssuer } from '../support/documented-issuers.ts';
import { readSection } from '../support/manual.ts';
import { patience } from '../support/patience.ts';
import { openStack } from '../support/stack.ts';

const script = process.env['NEWMAN'];
if (script === undefined) throw new Error('This test needs newman: run it by ./dev test clients.');

const google = await startStrictIssuer('Google');
const settings = withIssuer(documented('Google'), google.url);
const stack = await openStack({ ...settings, ...patience });
atEnd(stack.stop);
const api = await stack.start('api');

/** Returns the parts of the page's steps that a pattern captures. */
function readSteps(pattern: RegExp): string[] {
  const found = pattern.exec(readSection('sign-in', 'Postman'));
  if (found === null) throw new Error(`The Postman steps no longer match ${pattern}.`);
  return found.slice(1);
}

const toObject = (entries) => Object.fromEntries(entries.map(({ key, value }) => [key, value]));
const collection = files['planbase.postman_collection.json'];
const [environmentName] = readSteps(/select the environment \*\*(.+?)\*\*/);
const environment = toObject(Object.values(files).find(({ name }) => name === environmentName).values);
const [urlVariable, idVariable, secretVariable] = readSteps(
  /set `(\w+)` to your API's address, `(\w+)` to your Google client's ID, and `(\w+)` to its secret/,
);
const entered = {
  [urlVariable]: api.url,
  [idVariable]: settings.AUTH_DOCS_CLIENT_ID,
  [secretVariable]: 'secret',
};

/** Does what **Get New Access Token** does, and returns the provider's response. */
async function signIn(values: object) {
  const standIn = { authUrl: `${google.url}/authorize`, tokenUrl: `${google.url}/token` };
  const variables = { ...environment, ...values, ...standIn };
  const tab = JSON.stringify(toObject(collection.auth.oauth2));
  const auth = JSON.parse(tab.replaceAll(/\{\{(\w+)\}\}/g, (_text, name) => variables[name]));
  expect(readSteps(/The collection has `(.+?)`/)).toEqual([auth.redirect_uri]);
  const client = { client_id: auth.clientId, redirect_uri: auth.redirect_uri };
  const verifier = 'v'.repeat(43);
  const query = new URLSearchParams({
    ...client,
    response_type: 'code',
    scope: auth.scope,
    code_challenge: createHash('sha256').update(verifier).digest('base64url'),
    code_challenge_method: 'S256',
  });
  const redirect = await fetch(`${auth.authUrl}?${query}`, { redirect: 'manual' });
  const body = new URLSearchParams({
    ...client,
    grant_type: 'authorization_code',
    code: new URL(redirect.headers.get('location')).searchParams.get('code'),
    code_verifier: verifier,
    client_secret: auth.clientSecret,
  });
  return (await fetch(auth.accessTokenUrl, { method: 'POST', body })).json();
}

const [folderName, createName] = readSteps(/Open \*\*(.+?) › (.+?)\*\*/);
const [getName] = readSteps(/\*\*([^*]+)\*\* now returns the stored plan/);
const [tokenVariable] = readSteps(/paste the token into the variable `(\w+)`/);

/** Sends the requests that create and get a plan. Returns their responses. */
async function createAndGet(token: string) {
  const { item: requests } = collection.item.find(({ name }) => name === folderName);
  const [create, get] = [createName, getName].map((name) => requests.find((each) => each.name === name));
  const folder = makeFolder();
  const paths = { collection: join(folder, 'collection.json'), report: join(folder, 'report.json') };
  await Bun.write(paths.collection, JSON.stringify({ ...collection, item: [create, get] }));
  const values = { ...environment, [urlVariable]: api.url, [tokenVariable]: token };
  const variables = Object.entries(values).flatMap(([name, value]) => ['--env-var', `${name}=${value}`]);
  const reporting = ['--reporters', 'json', '--reporter-json-export', paths.report];
  const newman = ['node', script, 'run', paths.collection, ...reporting, ...variables];
  expect(await readEnd(Bun.spawn(newman, { stderr: 'pipe' }))).toMatchObject({ code: 0 });
  const { run } = await Bun.file(paths.report).json();
  const [created, stored] = run.executions.map(({ response }) => ({
    status: response.code,
    body: JSON.parse(Buffer.from(response.stream.data).toString()),
  }));
  return { created, stored };
}

test("Google gives no token without the client's secret", async () => {
  expect(await signIn({ ...entered, [secretVariable]: '' })).toEqual({ error: 'invalid_client' });
});

test('the access token gets 401, which names the ID token', async () => {
  const { created } = await createAndGet((await signIn(entered)).access_token);
  expect(created).toMatchObject({ status: 401, body: { detail: expect.stringContaining('the ID token') } });
});

test('the steps store a plan', async () => {
  readSteps(/\*\*Use Token Type\*\* to \*\*ID token\*\*/);
  expect(await createAndGet((await signIn(entered)).id_token)).toMatchObject({
    created: { status: 201 },
    stored: { status: 200, body: { _org: 'acme.com' } },
  });
});
