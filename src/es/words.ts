/** The fields `words` and `ids`, by which the search box finds a plan. `lists/plan-names.ts` queries them. */
import { listOtherNames } from '../plan/insurer-names.ts';
import { states } from '../plan/states.ts';
import type { Plan } from '../plan/types.ts';
import { thousandsComma } from './commas.ts';

/** How many consecutive words also match as one. More would exceed the default of `index.max_shingle_diff`. */
export const maxJoined = 4;

export const wordsMapping = {
  words: { type: 'text', analyzer: 'joined', search_analyzer: 'typed', index_options: 'docs', norms: false },
  ids: { type: 'keyword', normalizer: 'alphabetical', doc_values: false },
} as const;

/** Returns the fields of `wordsMapping`. */
export const toWordFields = (plan: Plan) => ({ words: listNames(plan), ids: listIds(plan) });

function listNames({ planName = '', issuer = '', planType, metalLevel = '', state = '' }: Plan): string[] {
  // Insurer and plan name are one text, because people type them in this order, and may join the words where they meet.
  const names = [`${issuer} ${planName}`.trim(), planType, metalLevel, state, states[state] ?? ''];
  return [...names, ...listOtherNames(issuer, state)].filter((name) => name !== '');
}

/**
 * Returns the forms in which people type a plan's ID: whole, without the organization that an imported ID begins with,
 * and as a HIOS ID (the plan's federal ID) without its hyphen, as insurance cards print it.
 */
function listIds({ objectId, _org, attributes = {} }: Plan): string[] {
  const own = objectId.slice(objectId.startsWith(`${_org}:`) ? _org.length + 1 : objectId.indexOf(':') + 1);
  const hiosId = attributes['hiosPlanId'] ?? own;
  return [...new Set([objectId, own, beginsHiosId(hiosId) ? hiosId.replace('-', '') : own])];
}

/** A HIOS ID begins with the insurer's five digits. A shorter number is more likely a deductible. */
export const beginsHiosId = (text: string): boolean => /^\d{5}(?:[a-z]|$)/i.test(text);

/** Splits a text where the analyzer `joined` does, except at capitals: `Kid's` and `7,500` are one word each. */
export const splitWords = (text: string): string[] =>
  text
    .replaceAll(thousandsComma, '')
    .replaceAll(/['’]/g, '')
    .match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu) ?? [];
