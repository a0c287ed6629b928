/** `bun src/explore/build.ts`: writes the scripts that browsers load. */
import { fileURLToPath } from 'node:url';

const at = (name: string) => fileURLToPath(new URL(name, import.meta.url));

/** In browsers, csv-parse needs its own build. */
const csvParse: Bun.BunPlugin = {
  name: 'csv-parse',
  setup({ onResolve }) {
    const path = fileURLToPath(import.meta.resolve('csv-parse/browser/esm'));
    onResolve({ filter: /^csv-parse$/ }, () => ({ path }));
  },
};

async function bundle(name: string): Promise<string> {
  const built = await Bun.build({
    entrypoints: [at(name)],
    target: 'browser',
    minify: true,
    define: { 'process.env.NODE_ENV': '"production"' },
    plugins: [csvParse],
  });
  return (await built.outputs[0]?.text()) ?? '';
}

/** Returns the text of each file in `generated/`. */
export async function build(): Promise<Readonly<Record<string, string>>> {
  return {
    'main.js': await bundle('main.tsx'),
    // Loaded only when somebody opens a file.
    'files.js': await bundle('files-worker.ts'),
  };
}

if (import.meta.main) {
  for (const [name, text] of Object.entries(await build())) await Bun.write(at(`generated/${name}`), text);
}
