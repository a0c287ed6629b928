import { createAjv } from '../compile/ajv.ts';
import { bundle } from '../compile/bundle.ts';
import { prepare, prepareAll } from '../compile/prepare.ts';
import { isObject } from '../json.ts';
import type { Model } from '../model.ts';
import { type Path, pathOfRef, type Source } from '../source.ts';
import type { Names } from './names.ts';
import { banner } from './text.ts';

/** The id of the component schemas in Ajv. */
const componentsId = 'components';

/**
 * Emits `validators.js`: a compiled validator for each distinct schema, so that the service does not need Ajv.
 *
 * @throws {ContractError} if Ajv rejects a schema, such as `minLength` without `type: string`
 */
export async function emitValidators(model: Model, names: Names, source: Source): Promise<string> {
  const ajv = createAjv();
  ajv.addSchema({ $id: componentsId, $defs: prepareAll(model.schemas) });
  source.forEach(Object.keys(model.schemas), (name) => {
    const reference = { $ref: `${componentsId}#/$defs/${encodeURIComponent(name)}` };
    compile(source, ['components', 'schemas', name], () => ajv.compile(reference));
  });
  const exported: Record<string, string> = {};
  source.forEach(names.uses, ([name, use]) => {
    ajv.addSchema(prepare(use.schema, `${componentsId}#/$defs`), name);
    exported[name] = name;
    if (use.schema.$ref === undefined) compile(source, use.path, () => ajv.getSchema(name));
  });
  const words = listPatternWords([model.schemas, ...names.uses.values().map((use) => use.schema)]);
  return `${banner}${await bundle(ajv, exported, words)}`;
}

/** Returns the descriptions of all patterns in these schemas, for error messages. */
export function listPatternWords(schemas: unknown): Record<string, string> {
  const words: Record<string, string> = {};
  JSON.stringify(schemas, (_key, value: unknown) => {
    if (isObject(value) && typeof value['x-pattern-words'] === 'string')
      words[String(value.pattern)] = value['x-pattern-words'];
    return value;
  });
  return words;
}

/** Calls `run` and reports the error of Ajv, if it has one. */
function compile(source: Source, path: Path, run: () => unknown): void {
  try {
    run();
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    // If the error is in a referenced schema, the message has a pointer to it.
    const [, pointer] = /#\/\$defs(\/[^"]+)"/.exec(message) ?? [];
    const below = pointer === undefined ? undefined : pathOfRef(`#${pointer}`);
    const at = below === undefined ? path : ['components', 'schemas', ...below];
    const what = message.replace('strict mode: ', '').replace(/ at "[^"]*"/, '');
    source.fail(at, what, 'it would accept or reject too much', 'correct the schema');
  }
}

/** Emits `validators.d.ts`, the types of `validators.js`. */
export function emitValidatorTypes(names: Names): string {
  const lines = [...names.uses.keys()].map((name) => `export declare const ${name}: Check;\n`);
  return `${banner}
/** An error in a value: a JSON pointer (RFC 6901) to it, and a description. */
export interface Fault {
  readonly pointer: string;
  readonly detail: string;
}

/** Returns the errors of a value; none if it is valid. */
export type Check = (value: unknown) => readonly Fault[];

${lines.join('')}`;
}
