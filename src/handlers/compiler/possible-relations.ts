/** Works out, from a request alone, which relations (kinds of objects, such as `benefit`) could match a clause. */

import { nestedRelations } from '../../es/parts.ts';
import { listRelationsOfType } from '../../es/plan-schema.ts';
import { listValues, splitBool } from './clause-parts.ts';
import {
  allRelations,
  listChildren,
  listFields,
  listNamedRelations,
  listParents,
  toRelation,
  toRelationWithin,
} from './fields.ts';
import { listSpellings } from './impossible-values.ts';
import { type Clause, type LeafKind, readClause } from './kinds.ts';
import { isMatchInAnyCase } from './letter-case.ts';
import { findPath } from './resolve-path.ts';

export type Relations = readonly string[];

const anyRelation = [...allRelations, ...nestedRelations];

export const intersect = (some: Relations, others: Relations): Relations =>
  some.filter((relation) => others.includes(relation));

/**
 * Returns the relations whose objects could match a clause. It may return too many, but never too few.
 *
 * @param start the relation at which paths start
 */
export function listPossible(clause: Clause, start: string): Relations {
  const { kind, options } = readClause(clause);
  if (kind === 'nested') return [start];
  if (kind === 'has_child') return listParents(toRelationWithin(options.type, start));
  if (kind === 'has_parent') return listChildren(toRelation(options.parent_type));
  if (kind === 'parent_id') return listNamedRelations(options.type);
  if (kind === 'bool') {
    const { required, choices, minChoices } = splitBool(options, '');
    const chosen = minChoices > 0 ? choices.flatMap((part) => listPossible(part.clause, start)) : anyRelation;
    return required.map((part) => listPossible(part.clause, start)).reduce(intersect, chosen);
  }
  kind satisfies LeafKind;
  const fields = listFields(clause);
  if (fields.length === 0) return kind === 'ids' ? allRelations : anyRelation;
  return findSelected(clause) ?? fields.flatMap((field) => listHolders(field, start));
}

/** Returns the relations that a clause selects by their names or types; undefined for any other clause. */
export function findSelected(clause: Clause): Relations | undefined {
  const [field] = listFields(clause);
  const values = listValues(clause);
  if (values.length === 0) return undefined;
  if (field === 'relation') return values.map((name) => toRelation(String(name)));
  if (field !== 'objectType') return undefined;
  const types = isMatchInAnyCase(clause) ? listSpellings(field, String(values[0])) : values;
  return types.flatMap(listRelationsOfType);
}

/** Returns the relations whose objects have a field. A path belongs to the objects at which it starts. */
export function listHolders(field: string, start: string): Relations {
  // `findPath` does not know `_score`, which every object has.
  const { relation, holders = allRelations } = findPath(field) ?? {};
  return relation === undefined ? holders : [start];
}
