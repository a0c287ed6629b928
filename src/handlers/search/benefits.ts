/** Benefits are hits only if a search asks for them: clients that were written before there were any know no such hits. */
import type { Query } from '../../es/client.ts';
import { isOnlyOfBenefits } from './fields.ts';

/** Returns `all` if a compiled query asks for a field that only benefits have, or else its clauses on IDs and types. */
export function findWantedBenefits(query: Query): 'all' | Query[] {
  const leaves = listLeaves(query);
  if (leaves.flatMap(listFields).some(isOnlyOfBenefits)) return 'all';
  return leaves.flatMap((leaf) => {
    const { ids, multi_match } = leaf;
    const fields = listFields(leaf).filter((field) => identifies(leaf, field));
    if (fields.length === 0 && ids === undefined) return [];
    return [multi_match === undefined ? leaf : { multi_match: { ...multi_match, fields } }];
  });
}

function identifies({ exists, prefix, term, terms }: Query, field: string): boolean {
  if (exists !== undefined) return false;
  // An exact type counts as the name of the relation, and the ID of a plan is a prefix of those of all its benefits.
  if (field === 'objectType') return (term ?? terms) === undefined;
  return (field === '_id' || field === 'objectId') && prefix === undefined;
}

/** Whether only benefits can match a compiled query, because it requires a field that nothing else has. */
export function needsBenefits(query: Query): boolean {
  const fields = listFields(query);
  if (fields.length > 0) return fields.every(isOnlyOfBenefits);
  const { required, choices } = listParts(query);
  return required.some(needsBenefits) || (choices.length > 0 && choices.every(needsBenefits));
}

/** Whether only objects with children can match, which benefits are not. */
export const needsChildren = (query: Query): boolean =>
  query.has_child !== undefined || listParts(query).required.some(needsChildren);

/** Returns the clauses that every hit must match, and those of which it must match some. */
function listParts({ bool, dis_max }: Query): { readonly required: Query[]; readonly choices: Query[] } {
  const { must = [], filter = [], should = dis_max?.queries ?? [], minimum_should_match } = bool ?? {};
  const required = [must, filter].flat().filter((clause) => clause !== undefined);
  const isOptional = required.length > 0 && !minimum_should_match;
  return { required, choices: isOptional ? [] : [should].flat().filter((clause) => clause !== undefined) };
}

/** Returns the innermost clauses that can make an object a hit. */
function listLeaves(query: Query): Query[] {
  const parts = Object.values(listParts(query)).flat();
  return parts.length === 0 ? [query] : parts.flatMap(listLeaves);
}

function listFields(query: Query): string[] {
  const { exists, multi_match, match, match_phrase, term, terms, range, prefix, wildcard, fuzzy } = query;
  const byField = match ?? match_phrase ?? term ?? terms ?? range ?? prefix ?? wildcard ?? fuzzy ?? {};
  return [exists?.field ?? multi_match?.fields ?? Object.keys(byField)].flat();
}
