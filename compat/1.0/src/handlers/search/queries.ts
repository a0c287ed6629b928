import type { Schemas } from '../../../../../src/handlers/search/compilation.ts';
import { isOnlyOfBenefits } from './fields.ts';

export * from '../../../../../src/handlers/search/queries.ts';

/** Whether only benefits can match, because the clause requires a field that nothing else has. */
export function needsBenefits(clause: Schemas['SearchQuery']): boolean {
  const { bool, exists, multi_match, match, match_phrase, term, terms, range, prefix } = clause;
  if (bool !== undefined) {
    const { should = [], minimum_should_match } = bool;
    const required = listRequired(bool);
    const choices = [should].flat() as Schemas['SearchQuery'][];
    const least = minimum_should_match ?? (required.length === 0 ? 1 : 0);
    return required.some(needsBenefits) || (least > 0 && choices.length > 0 && choices.every(needsBenefits));
  }
  const named = match ?? match_phrase ?? term ?? terms ?? range ?? prefix ?? {};
  const fields = exists === undefined ? (multi_match?.fields ?? Object.keys(named)) : [exists.field];
  return fields.length > 0 && fields.every(isOnlyOfBenefits);
}

/** Whether only objects with children can match, which benefits are not. */
export function needsChildren({ has_child, bool }: Schemas['SearchQuery']): boolean {
  return has_child !== undefined || (bool !== undefined && listRequired(bool).some(needsChildren));
}

/** Returns the clauses that every hit must match. */
function listRequired({ must = [], filter = [] }: Schemas['BoolClause']): Schemas['SearchQuery'][] {
  return [must, filter].flat() as Schemas['SearchQuery'][];
}
