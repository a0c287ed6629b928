/** Checks and compiles the `.po` files at build time. Browsers never load this file. */
import { type CompiledMessage, compileMessageOrThrow } from '@lingui/message-utils/compileMessage';
import PO from 'pofile';
import { toKey } from './key.ts';
import type { Catalog } from './languages.ts';

type Entry = PO['items'][number];

/** A text of the page is named by its English wording, and a message of the rules by its `msgctxt`. */
const toId = ({ msgctxt, msgid }: Entry): string => msgctxt ?? msgid;

export const readEntries = (po: string): Entry[] => PO.parse(po).items.filter(({ obsolete }) => !obsolete);

export const readEnglish = (): Promise<string> => Bun.file(new URL('en.po', import.meta.url)).text();

/** Returns the type of each value that a message uses. */
function readValues(message: CompiledMessage, types = new Map<string, string>()): Map<string, string> {
  for (const token of typeof message === 'string' ? [] : message) {
    if (typeof token === 'string') continue;
    const [name, format, choices] = token;
    if (format === 'number' || format === 'plural') types.set(name, 'number');
    else if (!types.has(name)) types.set(name, 'string | number');
    if (typeof choices !== 'object' || choices === null) continue;
    for (const choice of Object.values(choices)) if (Array.isArray(choice)) readValues(choice, types);
  }
  return types;
}

const listValues = (message: string): string =>
  [...readValues(compileMessageOrThrow(message)).keys()].sort().join(', ') || 'none';

function findFault(english: string, translation: Entry | undefined): string | undefined {
  const [text] = translation?.msgstr ?? [];
  if (translation === undefined || !text) return 'has no translation';
  if (translation.msgid !== english || translation.flags['fuzzy']) return 'changed after it was translated';
  try {
    const [wanted, used] = [listValues(english), listValues(text)];
    return wanted === used ? undefined : `has the values ${wanted}, but its translation has ${used}`;
  } catch (error) {
    return `is not a valid ICU message: ${error}`;
  }
}

/** Throws an error that names every message in which the translation does not match `en.po`. */
export function compileCatalog(english: string, translated: string): Catalog {
  const translations = new Map(readEntries(translated).map((entry) => [toId(entry), entry]));
  const catalog: Catalog = {};
  const faults: string[] = [];
  for (const entry of readEntries(english)) {
    const id = toId(entry);
    const translation = translations.get(id);
    translations.delete(id);
    const key = entry.msgctxt ?? toKey(id);
    const fault = Object.hasOwn(catalog, key)
      ? 'has the key of an earlier message'
      : findFault(entry.msgid, translation);
    if (fault !== undefined) faults.push(`"${id}" ${fault}`);
    else catalog[key] = compileMessageOrThrow(translation?.msgstr[0] ?? '');
  }
  faults.push(...[...translations.keys()].map((id) => `"${id}" is not in en.po`));
  if (faults.length > 0) throw new Error(faults.join('\n'));
  return catalog;
}

/** Lets the page import a `.po` file. */
export const catalogs: Bun.BunPlugin = {
  name: 'catalogs',
  setup({ onLoad }) {
    onLoad({ filter: /\.po$/ }, async ({ path }) => {
      const catalog = compileCatalog(await readEnglish(), await Bun.file(path).text());
      return { loader: 'js', contents: `export const catalog = ${JSON.stringify(catalog)};` };
    });
  },
};

/** Returns the source of `generated/types.ts`. */
export function writeTypes(english: string): string {
  const toLine = (entry: Entry) => {
    if (entry.msgstr[0]) throw new Error(`"${toId(entry)}" has a msgstr in en.po. Change its msgid instead.`);
    const values = [...readValues(compileMessageOrThrow(entry.msgid))].map((value) => value.join(': '));
    return `  ${JSON.stringify(toId(entry))}: { ${values.join('; ')} };`;
  };
  const entries = readEntries(english);
  return [
    '// Generated from en.po by npm run generate. Do not edit.',
    'export interface Texts {',
    ...entries.filter(({ msgctxt }) => !msgctxt).map(toLine),
    '}',
    'export interface RuleMessages {',
    ...entries.filter(({ msgctxt }) => msgctxt).map(toLine),
    '}\n',
  ].join('\n');
}
