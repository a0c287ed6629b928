import { _, type KeywordErrorDefinition, stringify } from 'ajv';
import { Ajv2020 } from 'ajv/dist/2020.js';
import ajvFormats from 'ajv-formats';
import { isObject } from '../json.ts';
import { choices } from './choices.ts';
import { adviceKeyword } from './prepare.ts';

/** Also names the allowed properties, and passes on the schema's advice. */
const additionalProperties: KeywordErrorDefinition = {
  message: 'must NOT have additional properties',
  params: ({ params, parentSchema }) => {
    const properties = parentSchema?.properties;
    const allowed = isObject(properties) ? Object.keys(properties) : [];
    const advice = parentSchema?.[adviceKeyword];
    const adviceParam = advice === undefined ? _`` : _`, advice: ${advice}`;
    return _`{additionalProperty: ${params.additionalProperty}, allowed: ${stringify(allowed)}${adviceParam}}`;
  },
};

/**
 * Creates the Ajv that compiles validators.
 *
 * @param strict whether to reject schemas that are probably a mistake; this does not change what a schema accepts
 */
export function createAjv(strict = true): Ajv2020 {
  const ajv = new Ajv2020({
    strict,
    allErrors: true,
    allowUnionTypes: true,
    unicodeRegExp: true,
    // Otherwise every object would have a required property named toString.
    ownProperties: true,
    // The schemas were already checked when the contract was read.
    validateSchema: false,
    // This would require `properties` next to `required`, but allOf may separate them.
    strictRequired: false,
    // Strict mode throws instead of logging warnings.
    logger: false,
    code: { source: true, esm: true, lines: true },
  });
  // The contract cannot use `unevaluatedProperties`, and its bookkeeping keeps bundlers from dropping unused validators.
  ajv.opts.unevaluated = false;
  ajvFormats.default(ajv);
  ajv.addKeyword({ keyword: adviceKeyword, schemaType: 'string' });
  const keyword = 'additionalProperties';
  const definition = ajv.getKeyword(keyword);
  if (typeof definition !== 'object') throw new Error(`Ajv does not know ${keyword}`);
  const surplus = { ...definition, keyword, error: additionalProperties, before: 'properties' };
  for (const replacement of [...choices, surplus]) {
    ajv.removeKeyword(replacement.keyword);
    ajv.addKeyword(replacement);
  }
  return ajv;
}
