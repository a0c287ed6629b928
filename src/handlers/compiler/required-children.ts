import type { Query } from '../../es/client.ts';

/** Returns the relations of the children that every hit of a compiled query must have. */
export function listRequiredChildren({ has_child, bool, constant_score }: Query): string[] {
  if (has_child) return [has_child.type];
  const required = [bool?.must, bool?.filter, constant_score?.filter].flat();
  return required.filter((clause) => clause !== undefined).flatMap(listRequiredChildren);
}
