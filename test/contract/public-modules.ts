/** What a release after 1.2.0 promises. ARCHITECTURE.md has the same list for users. */
import { dirname, join } from 'node:path';
import ts from 'typescript';
import type { Declarations } from './signatures/declarations.ts';
import { prepareModule } from './signatures/released-module.ts';

const publicModules = [
  'openapi.yaml',
  ...['routes', 'handlers', 'client', 'types'].map((name) => `src/routes/generated/${name}`),
  'src/plan/id',
  'src/plan/types',
  'packages/planbase-client/index',
  'packages/planbase-client/undo',
  'packages/planbase-quotes/index',
];

const toModule = (path: string) => path.replace(/(\.d)?\.(tsx?|js)$/, '');
const toImported = (from: string, specifier: string) => toModule(join(dirname(from), specifier));

export const isPublic = (path: string): boolean => publicModules.includes(toModule(path));

/** Keeps the declarations of the public modules, and those without which they would not compile. */
export function pickPublic(all: Declarations): Declarations {
  const paths = new Set(Object.keys(all).filter(isPublic));
  for (const path of paths) {
    for (const { fileName } of ts.preProcessFile(all[path]).importedFiles) {
      const imported = `${toImported(path, fileName)}.d.ts`;
      if (imported in all) paths.add(imported);
    }
  }
  return Object.fromEntries([...paths].map((path) => [path, all[path]]));
}

/** Chooses the public names. One that is passed on also counts in the module that has its signature. */
export function choosePublic(released: Declarations) {
  const promised = new Set<string>();
  for (const [path, text] of Object.entries(released).filter(([path]) => isPublic(path))) {
    for (const { name } of prepareModule(text, '', []).exported) promised.add(`${toModule(path)} ${name}`);
    for (const [, names, specifier] of text.matchAll(/^export (?:type )?\{(.+)\} from '(.+)';$/gm))
      for (const name of names.match(/\w+/g)) promised.add(`${toImported(path, specifier)} ${name}`);
  }
  return (module: string, name: string) => promised.has(`${module} ${name}`);
}
