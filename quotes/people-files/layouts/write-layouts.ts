/** `bun quotes/people-files/layouts/write-layouts.ts`: checks the YAML files, and joins them for browsers and commands. */
import { isNeeded, readMeaning } from '../census/columns.ts';
import type { Layout } from './layout.ts';

const properties = ['name', 'for', 'recognizedBy', 'columns', 'values', 'unused'];

const isText = (value: unknown): value is string => typeof value === 'string' && value !== '';
const isList = (value: unknown): value is string[] => Array.isArray(value) && value.every(isText);
const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns what is wrong with the content of a layout's file. */
export function listMistakes(layout: unknown): string[] {
  if (!isMap(layout) || !isMap(layout['columns'])) return ['"columns" must give each header its meaning'];
  const { name, for: kind, recognizedBy, columns, values = {}, unused = [] } = layout;
  const purposes = kind === 'book' ? (['book'] as const) : (['small-group', 'ichra'] as const);
  const isMeaning = (text: unknown) => {
    const column = isText(text) ? readMeaning(text.replace('{n}', '1')) : undefined;
    return column !== undefined && purposes.some((purpose) => isNeeded(column, purpose));
  };
  const checks: (readonly [boolean, string])[] = [
    ...Object.keys(layout).map((key) => [properties.includes(key), `"${key}" is not a property`] as const),
    [isText(name), '"name" is missing'],
    [kind === 'book' || kind === 'census', '"for" must be book or census'],
    [isList(recognizedBy) && recognizedBy.length > 1, '"recognizedBy" must list at least two headers'],
    [isList(unused), '"unused" must list headers'],
    [isMap(values), '"values" must have headers'],
    ...Object.entries(columns).map(
      ([header, text]) => [isMeaning(text), `"${text}" is not a known meaning for "${header}"`] as const,
    ),
    ...Object.entries(isMap(values) ? values : {}).map(
      ([header, codes]) =>
        [
          header in columns && isMap(codes) && Object.values(codes).every(isText),
          `the values of "${header}" must be texts, for one of the columns`,
        ] as const,
    ),
  ];
  return checks.flatMap(([holds, mistake]) => (holds ? [] : mistake));
}

/** Returns the text of `generated/layouts.json`. */
export async function describeLayouts(): Promise<string> {
  const files = [...new Bun.Glob('*.yaml').scanSync(import.meta.dir)].sort();
  const layouts: Layout[] = [];
  for (const file of files) {
    const layout = Bun.YAML.parse(await Bun.file(`${import.meta.dir}/${file}`).text());
    const mistakes = listMistakes(layout);
    if (mistakes.length > 0) throw new Error(`${file}: ${mistakes.join('; ')}.`);
    layouts.push(layout as Layout);
  }
  return `${JSON.stringify(layouts, undefined, 2)}\n`;
}

if (import.meta.main) await Bun.write(`${import.meta.dir}/generated/layouts.json`, await describeLayouts());
