import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../src/lib/terminal/program.ts';
import { listSince } from '../upgrade/releases.ts';
import { resolve } from './package.ts';
import { choosePublic, pickPublic } from './public-modules.ts';
import { findBreaks } from './signatures/compare.ts';
import { type Declarations, emitDeclarations, toDeclarationPath } from './signatures/declarations.ts';

const rules = {
  resolve: (path: string) => toDeclarationPath(resolve(path.replace(/\.d\.ts$/, '')) ?? path),
  // Only types whose values an exported function makes, and no program would write by hand.
  given: {
    'src/config/settings': ['Config'],
    'src/handlers/counts': ['Counts'],
    'src/store/connection': ['Store'],
    // The catalog gains texts, and must keep each released one.
    'src/web/messages/generated/types': ['Texts'],
  },
  // They restate the contract, which `released.ci.test.ts` and `handlers.test.ts` compare.
  current: ['types', 'handlers', 'problems', 'routes'].map((name) => `src/routes/generated/${name}`),
};

const promisesEveryName = ['285f9293', '6a2ec5f1'];

/**
 * Where a release's own `exports` led a path to compat/, programs got that module, which is compared under its own path.
 * Of the file behind it, they could reach only the names that it passed on.
 */
const chooseReachable = (released: Declarations) => (module: string, name: string) => {
  const inFront = released[`compat/1.1/${module}.d.ts`] ?? released[`compat/1.0/${module}.d.ts`];
  if (inFront === undefined) return true;
  const isReplaced = new RegExp(`^export (declare )?\\w+ ${name}\\b`, 'm').test(inFront);
  return !isReplaced && new RegExp(`^export (\\*|.*\\b${name}\\b.*) from `, 'm').test(inFront);
};

/** Released types are read with today's contract, so this one would seem to have had a benefit's later properties. */
const withoutLaterTerms = (declarations: string) =>
  declarations.replace('type BenefitTerms = Sparse<Omit<Benefit, ', "$&'custom' | ");

const today = emitDeclarations(root);

const clientTypes = 'packages/planbase-client/generated/types.d.ts';
const relationList = /^( +(?:Parent|Child)?Relation): (.+);$/gm;

/** A new type of child adds a relation. Released lists keep their own names, so that removing one is still a break. */
function withLaterRelations(released: Declarations): Declarations {
  if (released[clientTypes] === undefined) return released;
  const current = new Map(
    [...today[clientTypes].matchAll(relationList)].map(([, name, list]) => [name, list]),
  );
  const extend = (_, name, list) => `${name}: ${list} | ${current.get(name) ?? 'never'};`;
  return { ...released, [clientTypes]: released[clientTypes].replace(relationList, extend) };
}

// If this fails, see compat/README.md.
test.each(listSince('285f9293').map(({ name, commit }) => [name, commit]))(
  'the functions, classes, and types of %s keep their signatures',
  (_, commit) => {
    const packed = readFileSync(join(root, `contracts/released/${commit}.declarations.json.gz`));
    const released = JSON.parse(withoutLaterTerms(Buffer.from(Bun.gunzipSync(packed)).toString()));
    const isPromised = promisesEveryName.includes(commit)
      ? chooseReachable(released)
      : choosePublic(released);
    expect(findBreaks(withLaterRelations(released), today, { ...rules, isPromised })).toEqual({});
  },
  120_000,
);

test('a release after 1.2.0 promises the names of its public modules, and no others', () => {
  const released = pickPublic(today);
  const changed = { ...today };
  const rename = (path: string, name: string) => {
    expect(released[path]).toContain(name);
    changed[path] = changed[path].replace(name, 'renamed');
  };
  rename('src/routes/protocol.d.ts', 'bindHandlers');
  rename('src/routes/generated/routes.d.ts', 'createRoutes');
  const client = 'packages/planbase-client/client.d.ts';
  changed[client] = changed[client].replace('function connect(', 'function connect(first: symbol, ');

  const breaks = findBreaks(released, changed, { ...rules, isPromised: choosePublic(released) });
  expect(Object.keys(breaks).sort()).toEqual([
    'packages/planbase-client/client connect',
    'src/routes/generated/routes createRoutes',
  ]);
  expect(Object.keys(released)).not.toContain('src/es/cost/send-search.d.ts');
}, 120_000);
