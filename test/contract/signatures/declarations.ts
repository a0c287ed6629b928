import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../../../src/lib/terminal/program.ts';

/** The text of declaration files, by their paths. */
export type Declarations = Record<string, string>;

export const toDeclarationPath = (path: string) => path.replace(/(\.d)?\.tsx?$/, '.d.ts');

/** A temporary folder inside the project, so that the compiler finds its packages. */
export function openFolder() {
  mkdirSync(join(root, '.planbase'), { recursive: true });
  const path = mkdtempSync(join(root, '.planbase/types-'));
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(path, file)), { recursive: true });
    writeFileSync(join(path, file), text);
  };
  return { path, write, [Symbol.dispose]: () => rmSync(path, { recursive: true }) };
}

/** Runs the compiler with settings that suit both the service and the page. Returns its errors. */
export function compile(folder: string, files: string[], options = {}): string[] {
  const compilerOptions = {
    lib: ['ESNext', 'DOM', 'DOM.Iterable', 'DOM.AsyncIterable'],
    jsx: 'react-jsx',
    jsxImportSource: 'preact',
    noUnusedLocals: false,
    ...options,
  };
  const config = { extends: join(root, 'tsconfig.json'), compilerOptions, files, include: [] };
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(config));
  const command = ['node', join(root, 'node_modules/@typescript/native/bin/tsc'), '--singleThreaded'];
  const { success, stdout, stderr } = Bun.spawnSync(command, { cwd: folder });
  // Further lines of an error are indented.
  return success ? [] : `${stdout}${stderr}`.trim().split(/\n(?=\S)/);
}

const list = (pattern: string, cwd: string) => [...new Bun.Glob(pattern).scanSync({ cwd })].sort();

/** The compiler cannot name another module's private interface, and the two copies of a unique symbol would differ. */
const withoutPrivateNames = (source: string) =>
  source.replaceAll(/^interface (\w+) \{/gm, 'type $1 = {').replaceAll(/(\w+): unique symbol/g, "$1: '$1'");

/** Returns the declarations of all modules that programs can import from a checkout. */
export function emitDeclarations(checkout: string): Declarations {
  using folder = openFolder();
  const paths = list(
    '{cli,compat,insurance,local,packages,src,test,web}/**/*.{ts,tsx,json}',
    checkout,
  ).filter((path) => !/\.(test|test-d|fixture)\.ts$|^test\/.+\.ts$|\/(dist|node_modules)\//.test(path));
  for (const path of paths)
    folder.write(path, withoutPrivateNames(readFileSync(join(checkout, path), 'utf8')));
  const modules = paths.filter((path) => /^(?!packages).+\.tsx?$|\/index\.ts$/.test(path));
  const errors = compile(folder.path, modules, {
    noCheck: true,
    noEmit: false,
    declaration: true,
    emitDeclarationOnly: true,
    removeComments: true,
  });
  if (errors.length > 0) throw new Error(errors.join('\n'));
  return Object.fromEntries(
    list('**/*.d.ts', folder.path).map((path) => [path, readFileSync(join(folder.path, path), 'utf8')]),
  );
}
