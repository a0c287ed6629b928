import { expect, test } from 'bun:test';
import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expandIndex } from '../../generator/read/expand.ts';
import { listNames, type Names } from '../../workshop/contract/names.ts';
import { evolve } from '../evolution/changes.ts';
import { toReleaseName } from '../upgrade/releases.ts';

/**
 * Programs written for a released version keep working. These are the only differences that look like a break, by
 * release, each with the reason why no running program breaks. That says nothing about a program that regenerates its
 * client, which `contracts/released/regenerated.test.ts` checks without exceptions.
 */
const controls = 'Names with control characters were accepted by mistake. Stored ones are still returned.';
const condition = 'Requests without If-Match have always returned 428, and still do.';
const positions = 'All cursors and positions of that version match.';
const wider = 'The new pattern includes the old one.';
const imports = { 'POST /v1/imports response-body-any-of-added': 'The line is sent only on request.' };
const sinceLast = {
  ...imports,
  'DELETE /v1/plans/{objectId} request-parameter-became-required': condition,
  'PATCH /v1/plans/{objectId} request-parameter-became-required': condition,
  'GET /v1/changes response-property-pattern-changed': controls,
  'GET /v1/objects/{objectId} response-property-pattern-changed': controls,
  'GET /v1/plans/{objectId} response-property-pattern-changed': controls,
  'GET /v1/plans/{objectId}/revisions/{revision} response-property-pattern-changed': controls,
  'PATCH /v1/plans/{objectId} response-property-pattern-changed': controls,
  'POST /v1/plans request-property-pattern-changed': controls,
  'POST /v1/plans response-property-pattern-changed': controls,
  'PUT /v1/plans/{objectId} request-property-pattern-changed': controls,
  'PUT /v1/plans/{objectId} response-property-pattern-changed': controls,
  'GET /v1/exports response-body-any-of-added': 'Other lines are sent only on request.',
  'POST /v1/imports request-property-removed': 'A line may still be a plan. It may also wrap one.',
};
const generated = {
  'GET /v1/exports response-property-const-removed':
    'Clients in Java did not compile. It is still always true.',
  'POST /v1/search request-property-any-of-removed': 'The same list, written without a reference.',
};
const exceptions: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '06dd27fa': {
    'POST /v1/quotes response-property-enum-value-added':
      'Only requests for expected costs get the new rules of picks.',
  },
  c89f9deb: {
    'POST /v1/quotes response-property-enum-value-added':
      'Only requests with `isCreditEligible` get `not-eligible`.',
  },
  b7f022f6: { ...imports, ...generated },
  '91b6455': {
    ...sinceLast,
    ...generated,
    'GET /v1/exports response-property-pattern-changed': controls,
  },
  '35fe549': {
    ...sinceLast,
    'GET /v1/exports response-body-any-of-added': 'Marks are sent only with `hasMarks=true`.',
    'GET /v1/exports response-body-type-changed': 'Without `hasMarks=true`, every line is still a plan.',
    'GET /v1/exports response-required-property-removed':
      'Without `hasMarks=true`, every line is still a plan.',
    'GET /v1/changes request-parameter-pattern-added': positions,
    'GET /v1/dead-letters request-parameter-pattern-added': positions,
    'GET /v1/plans request-parameter-pattern-added': positions,
    'GET /v1/plans/{objectId}/revisions request-parameter-pattern-added': positions,
    'GET /v1/changes request-parameter-pattern-changed': wider,
    'GET /v1/objects/{objectId} request-parameter-pattern-changed': wider,
    'GET /v1/plans request-parameter-pattern-changed': wider,
    'GET /v1/plans/{objectId} request-parameter-pattern-changed': wider,
    'GET /v1/plans/{objectId}/revisions request-parameter-pattern-changed': wider,
    CRASH_AT: 'Only the tests of Planbase itself set it. Now they set FAILPOINT.',
    'model --most-states': 'Only authors of the protocol run the model. Now it is `--max-states`.',
  },
};

const oasdiff = process.env['OASDIFF'];
if (oasdiff === undefined) throw new Error('These tests need oasdiff: run them by ./dev test contract.');

const folder = 'contracts/released';
const releases = readdirSync(folder)
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => basename(name, '.yaml'));

/**
 * For releases before 1.1.0, whose requests are all still accepted. An exception would hide the removal of any field
 * from searches. This and the formats did change generated types, and docs/store/api.md has the way out.
 */
const withoutAttributes = (contract: string) =>
  contract
    .replaceAll(/patternProperties:(?=[\s{]+'\^attributes)/g, 'x-attributes:')
    .replaceAll(/anyOf:\n +- \{ title: a field, (.+) \}\n +- \{ title: attributes\.NAME.+/g, '$1');
/** For releases without them: oasdiff takes a format for another type, but these accept the same numbers. */
const withoutFormats = (contract: string) => contract.replaceAll(/(, )?\bformat: (int64|double)\b/g, '');

/** oasdiff cannot tell that a pattern only became wider. An exception would hide any other change of a search's patterns. */
const withoutNumberedNames = (contract: string) =>
  contract.replace(/(SearchName:\n(?: {6}.+\n){3} +pattern: '\^)\[A-Za-z0-9\]/, '$1[A-Za-z]');

/** By the documentation of oasdiff. */
interface Change {
  readonly id: string;
  readonly operation: string;
  readonly path: string;
  readonly text: string;
}

/**
 * A new child type breaks no program. Only requests for its ID return it as an object, and only searches that ask for it
 * return it as a hit: see `src/handlers/search/later-relations.ts`.
 */
const isNewChild = ({ id, path, text }: Change): boolean =>
  (id === 'response-body-any-of-added' && path === '/v1/objects/{objectId}') ||
  (id === 'response-property-enum-value-added' && text.includes('`hits/items/relation`'));

/** Returns the changes that break clients of `released`, or may break them, as `METHOD PATH RULE`. */
function findBreaks(released: string, contract = readFileSync('openapi.yaml', 'utf8')): string[] {
  const then = readFileSync(released, 'utf8');
  const comparable = then.includes('format: double') ? contract : withoutFormats(contract);
  const named = then === withoutNumberedNames(then) ? withoutNumberedNames(comparable) : comparable;
  const today = then.includes('title: attributes.NAME') ? named : withoutAttributes(named);
  const command = [oasdiff ?? '', 'breaking', '--format', 'json', released, '-'];
  const { success, stdout, stderr } = Bun.spawnSync(command, { stdin: Buffer.from(today) });
  if (!success) throw new Error(`oasdiff failed: ${stderr}`);
  // Without changes, the output may be empty or null.
  const changes: Change[] | null = JSON.parse(`${stdout}` || 'null');
  const breaks = changes?.filter((change) => !isNewChild(change));
  return [...new Set(breaks?.map(({ id, operation, path }) => `${operation} ${path} ${id}`))];
}

test.each(releases.map((commit) => [toReleaseName(commit), commit]))(
  'clients, commands, settings and dashboards of release %s keep working',
  async (_, release) => {
    const released: Names = JSON.parse(readFileSync(join(folder, `${release}.json`), 'utf8'));
    const names = await listNames();
    const removed = (['commands', 'settings', 'metrics'] as const).flatMap((kind) =>
      released[kind].filter((name) => !names[kind].includes(name)),
    );
    const found = [...findBreaks(join(folder, `${release}.yaml`)), ...removed];
    expect(found.sort()).toEqual(Object.keys(exceptions[release] ?? {}).sort());
  },
);

test('a new property and a new child type need no exception', () => {
  const evolved = expandIndex('openapi.yaml', evolve(readFileSync('openapi.yaml', 'utf8')));
  expect(findBreaks(join(folder, '285f9293.yaml'), evolved)).toEqual([]);
});
