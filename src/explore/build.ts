/** `bun src/explore/build.ts`: writes the script and the list of counties that browsers load. */
import { fileURLToPath } from 'node:url';
import { toState } from '../plan/states.ts';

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
    'counties.json': JSON.stringify(await nameCounties()),
  };
}

interface Atlas {
  readonly objects: Readonly<Record<'states' | 'counties', { readonly geometries: readonly Place[] }>>;
}

interface Place {
  readonly id: string;
  readonly properties: { readonly name: string };
}

/** Returns the names of all counties by their FIPS codes, such as `Harris County, TX`. */
async function nameCounties(): Promise<Readonly<Record<string, string>>> {
  const atlas = fileURLToPath(import.meta.resolve('us-atlas/counties-10m.json'));
  const { states, counties } = ((await Bun.file(atlas).json()) as Atlas).objects;
  const codes = new Map(states.geometries.map(({ id, properties }) => [id, toState(properties.name)]));
  const named = counties.geometries.map(({ id, properties }) => [id, properties.name] as const);
  // In 2019, Alaska divided a census area, which CMS no longer has.
  const all = [...named, ['02063', 'Chugach'], ['02066', 'Copper River']] as const;
  return Object.fromEntries(
    all
      .filter(([id]) => id !== '02261')
      .map(([id, name]) => {
        const state = codes.get(id.slice(0, 2)) ?? '';
        return [id, `${name}${toKind(state, Number(id.slice(2)))}, ${state}`] as const;
      })
      .toSorted(([, a], [, b]) => a.localeCompare(b)),
  );
}

/** Cities that belong to no county have numbers from 510 on, and often the name of a county. */
function toKind(state: string, number: number): string {
  if (['MD', 'MO', 'VA'].includes(state) && number >= 510) return ' city';
  if (state === 'LA') return ' Parish';
  return ['AK', 'AS', 'DC', 'GU', 'MP', 'PR', 'VI', ''].includes(state) || number === 510 ? '' : ' County';
}

if (import.meta.main) {
  for (const [name, text] of Object.entries(await build())) await Bun.write(at(`generated/${name}`), text);
}
