import { expect, test } from 'bun:test';
import { canonical } from '../../src/lib/json/canonical.ts';
import { importAll, ndjson } from '../support/imports.ts';
import { api, call, token } from '../support/planbase.ts';
import { planNumber, unique } from '../support/plans.ts';

// A new organization, because an export returns all of its plans.
const org = `${unique()}.example`;
const bearer = await token({ org });
const read = (method: string, query = '', authorization = bearer) =>
  call(method, `/v1/exports${query}`, { headers: { authorization: `Bearer ${authorization}` } });

test('an export has all plans of the organization byte for byte, and a Change-Token', async () => {
  expect(await (await read('GET')).text()).toBe('');
  const plans = Array.from({ length: 20 }, () =>
    canonical(JSON.parse(JSON.stringify(planNumber(unique())).replaceAll('example.com', org))),
  );
  const answers = await importAll(`${api}/v1/imports`, bearer, plans.join('\n'));
  const response = await read('GET');
  expect(response.headers.get('content-type')).toBe(ndjson);
  expect(Number(response.headers.get('change-token'))).toBeGreaterThanOrEqual(
    Number(answers.at(-1)?.etag?.replaceAll('"', '')),
  );
  expect(await response.text()).toBe(`${plans.join('\n')}\n`);

  const head = await read('HEAD');
  expect([head.status, head.headers.get('content-type'), await head.text()]).toEqual([200, ndjson, '']);
  const admin = await token({ org: 'other.example', scope: 'plans:read plans:admin' });
  expect(await (await read('GET', '', admin)).text()).toContain(plans.join('\n'));

  const withMarks = await read('GET', '?hasMarks=true');
  const marked = (await withMarks.text()).trimEnd().split('\n');
  const mark = JSON.parse(marked.at(-1) ?? '');
  expect(mark).toEqual({ token: expect.any(String), complete: true });
  // A continued export ends where it would have ended: later writes are in the feed after its Change-Token.
  const later = JSON.stringify(planNumber(unique())).replaceAll('example.com', org);
  expect(await importAll(`${api}/v1/imports`, bearer, later)).toMatchObject([{ status: 201 }]);
  const rest = await read('GET', `?from=${mark.token}`);
  expect([rest.headers.get('change-token'), await rest.text()]).toEqual([
    withMarks.headers.get('change-token'),
    '',
  ]);
});

test.each(['1', '9007199254740991.1', '1.2', 'v2.x'])(
  'an export from the invalid position %s gets 400',
  async (from) => {
    expect((await read('GET', `?from=${from}`)).status).toBe(400);
  },
);
