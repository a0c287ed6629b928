/** `bun build.ts [FOLDER]`: writes the package's JavaScript and types, by default to `dist/`. `npm pack` runs it. */
import { rm } from 'node:fs/promises';
import { dirname, join, parse, resolve } from 'node:path';
import ts from 'typescript';

const outDir = process.argv[2] ?? join(import.meta.dir, 'dist');

await rm(outDir, { recursive: true, force: true });
const program = ts.createProgram([join(import.meta.dir, 'index.ts')], {
  outDir,
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.NodeNext,
  types: [],
  strict: true,
  skipLibCheck: true,
  declaration: true,
  rewriteRelativeImportExtensions: true,
  noEmitOnError: true,
});
const { diagnostics } = program.emit();
if (diagnostics.length > 0) throw new Error(ts.formatDiagnostics(diagnostics, ts.createCompilerHost({})));

/** Keeps the client's modules out of the `undo.js` bundle, which would otherwise get its own `PlanbaseError` class. */
const keepClientOutside: Bun.BunPlugin = {
  name: 'keep the client outside',
  setup(build) {
    build.onResolve({ filter: /^\./ }, ({ path, importer }) => {
      const { dir, name } = parse(resolve(dirname(importer), path));
      return dir === import.meta.dir ? { path: `./${name}.js`, external: true } : undefined;
    });
  },
};
const undo = join(import.meta.dir, 'undo.ts');
await Bun.build({ entrypoints: [undo], outdir: outDir, target: 'browser', plugins: [keepClientOutside] });
const { outputText } = ts.transpileDeclaration(await Bun.file(undo).text(), {});
await Bun.write(join(outDir, 'undo.d.ts'), outputText);

await Bun.write(join(outDir, 'LICENSE'), Bun.file(join(import.meta.dir, '../../LICENSE')));
