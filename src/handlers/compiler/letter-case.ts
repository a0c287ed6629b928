/** Decides where `match` and its relatives ignore case. `POST /v1/search` and `/v1/elastic` both follow this rule. */
import { tree } from '../../es/generated/tree.ts';
import { ignoresCase } from '../../es/lists/labels.ts';
import type { Clause } from './kinds.ts';
import { resolvePath } from './resolve-path.ts';

/** The fields that hold IDs or the names of relations. Two of those that differ in case name different things. */
const identifiers = ['_id', '_org', 'planId', 'relation', tree.id];

/** Whether a field is a label, such as `planType`, which is compared as a whole value, ignoring case. */
export function isLabel(name: string): boolean {
  const { type, field } = resolvePath(name);
  return type === 'keyword' && !name.endsWith('.keyword') && !identifiers.includes(field);
}

/** Whether a text has a case that a comparison can ignore. */
export const hasCase = (text: string): boolean => /[a-z]/i.test(text) && ignoresCase(text);

/** Whether a `match` for this value also finds the values of the field that differ from it only in case. */
export const matchesAnyCase = (name: string, value: unknown): boolean =>
  typeof value === 'string' && hasCase(value) && isLabel(name);

/** Whether a clause is a `match` that ignores the case of a label. */
export const isMatchInAnyCase = ({ match = {} }: Clause): boolean =>
  Object.entries(match).some(([name, given]) =>
    matchesAnyCase(name, typeof given === 'object' ? Reflect.get(given, 'query') : given),
  );
