import { expect, test } from 'bun:test';
import { readFileSync } from 'node:fs';
import { root } from '../../src/lib/terminal/program.ts';
import { compile, openFolder } from './signatures/declarations.ts';

const listOperations = (commit: string) =>
  readFileSync(`${root}/contracts/released/${commit}.yaml`, 'utf8').match(/(?<=^ {6}operationId: )\w+/gm);
const toHandlers = (commit: string) => `{ ${listOperations(commit).map((id) => `${id}: todo`)} }`;

const program = `
import type { Handlers } from 'planbase/src/routes/generated/handlers.ts';
import { createRoutes } from 'planbase/src/routes/generated/routes.ts';
declare const options: Parameters<typeof createRoutes>[2];
declare const todo: () => never;

createRoutes(${toHandlers('5d26b2ef')}, undefined, options);

const handlers: Handlers<string> = ${toHandlers('285f9293')};
createRoutes(handlers, 'context', options);
createRoutes({ ...handlers, getPlan: (request, context) => handlers.getPlan(request, context) }, '', options);
[${listOperations('285f9293').map((id) => `handlers.${id}(todo(), '')`)}];
`;

test('released programs with their own handlers compile, because each new operation has `x-handler: optional`', () => {
  using folder = openFolder();
  folder.write('program.ts', program);
  // Most programs set only `strict`.
  const options = { lib: ['ESNext'], exactOptionalPropertyTypes: false, noUncheckedIndexedAccess: false };
  expect(compile(folder.path, ['program.ts'], options)).toEqual([]);
}, 120_000);
