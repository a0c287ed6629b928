import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';

const client = JSON.stringify(resolve('packages/planbase-client/index.ts'));

/** Lets a program find the client from any folder. */
export const withClient = (program: string): string =>
  program
    .replaceAll("'planbase-client/undo'", client.replace('index.ts', 'undo.ts'))
    .replaceAll(/'(planbase-client|\.\.\/\.\.\/packages\/planbase-client\/index\.ts)'/g, client);

/** Returns all snippets of a page in a language, as one program. */
export function readSnippets(language: string, page = readFileSync('docs/store/api.md', 'utf8')): string {
  const blocks = page.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, 'gms'));
  return withClient(Array.from(blocks, ([, text]) => text).join('\n'));
}

/** Checks the types of the files that follow it, as a user's strict project would. */
export const compiler = [
  'node',
  resolve('node_modules/@typescript/native/bin/tsc'),
  ...'--noEmit --strict --skipLibCheck --ignoreConfig --types bun --target ESNext'.split(' '),
  ...'--module Preserve --moduleResolution bundler --allowImportingTsExtensions'.split(' '),
];
