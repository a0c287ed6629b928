import { costs } from '../../es/lists/costs.ts';
import { isObject, type Json, type JsonObject } from '../../lib/json/value.ts';
import type { ContractDocument } from './contract.ts';

/** Returns the store's part of the contract, which Swagger UI shows with `INSURANCE=off`. */
export function withoutInsurance(contract: ContractDocument): ContractDocument {
  const kept = JSON.parse(JSON.stringify(contract), (_key, value: Json) => {
    if (Array.isArray(value)) return value.filter((item) => item !== undefined);
    return isObject(value) && value['x-insurance'] === true ? undefined : value;
  });
  const { schema } = kept.paths['/v1/plans'].get.parameters.find(({ name }: JsonObject) => name === 'sort');
  schema.enum = schema.enum.filter((order: string) => !costs.some((cost) => cost === order));
  const lines: string[] = kept.info.description.split('\n');
  kept.info.description = lines.filter((line) => !line.includes('`createQuote`')).join('\n');
  const { schemas, ...components } = kept.components;
  kept.components.schemas = keepUsed(schemas, { ...kept, components });
  return kept;
}

function keepUsed(schemas: JsonObject, users: Json): JsonObject {
  const listNames = (value: unknown) =>
    JSON.stringify(value).match(/(?<=#\/components\/schemas\/)\w+/g) ?? [];
  // `ProblemType` lists the kinds of error, and is kept although no schema refers to it.
  const used = new Set(['ProblemType', ...listNames(users)]);
  for (const name of used) for (const inner of listNames(schemas[name])) used.add(inner);
  return Object.fromEntries(Object.entries(schemas).filter(([name]) => used.has(name)));
}
