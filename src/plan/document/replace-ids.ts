import type { Plan } from '../types.ts';

/**
 * Returns a copy of a plan with other IDs, also in children that only the server's contract knows. A custom field named
 * `objectId` stays.
 */
export function replaceIds(plan: Plan, replace: (id: string) => string): Plan {
  const customs = new Set<unknown>();
  function replaceMember(this: unknown, name: string, value: unknown): unknown {
    if (name === 'custom') customs.add(value);
    return name === 'objectId' && !customs.has(this) ? replace(String(value)) : value;
  }
  return JSON.parse(JSON.stringify(plan, replaceMember));
}
