/**
 * Lucene compares each word of a phrase with each place where a text has that word, and checks no timeout meanwhile.
 * With `slop`, a phrase of 300 repeated words took a second for a single note, and delayed other organizations'
 * searches.
 */

import { longTexts } from '../../es/cost/hit-size.ts';
import type { Compilation, Schemas } from './compilation.ts';
import { listFields } from './fields.ts';
import type { Clause } from './kinds.ts';
import { type ResolvedPath, resolvePath } from './resolve-path.ts';

/** Whether a field can hold long texts. Custom fields count, because a list of texts can be longer than a note. */
export const isLongText = ({ field, entry }: ResolvedPath): boolean =>
  longTexts.includes(field) || entry !== undefined;

/** Limits the phrases that are searched for in notes, exclusions, and custom fields. Adds faults to `compilation`. */
export function limitLongPhrases(compilation: Compilation, clause: Clause, at: string): void {
  const phrase = readPhrase(clause);
  if (phrase === undefined) return;
  const fields = listFields(clause).map(resolvePath).filter(isLongText);
  compilation.use('phraseCharacters', at, phrase.query.length * fields.length);
  const names = fields[0]?.entry ?? 'notes or exclusions';
  if (fields.length > 0 && (phrase.slop ?? 0) > 0)
    compilation.fault(at, `cannot have slop in ${names}; use match with the operator "and"`);
}

function readPhrase({ match_phrase = {}, multi_match }: Clause): Schemas['MatchPhraseOptions'] | undefined {
  if (multi_match?.type === 'phrase') return multi_match;
  const [given] = Object.values(match_phrase);
  return typeof given === 'string' ? { query: given } : given;
}
