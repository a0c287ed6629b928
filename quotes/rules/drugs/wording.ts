/** The words for a drug's coverage, for the API, the terminal and the page, which has them in its catalogs. */
import type { QuotedDrug, Renewal } from '../../../src/plan/types.ts';
import { listRestrictions, nameDrug } from './notes.ts';

export const coverageLabels = {
  listed: 'Covered',
  'generic-listed': 'Only the generic is covered',
  'not-listed': 'Not covered',
  unknown: 'Coverage unknown',
} as const satisfies Record<QuotedDrug['coverage'], string>;

export const changeSentences = {
  lost: '{name} is no longer covered in {year}.',
  keptAsGeneric: 'In {year}, only the generic of {name} is covered.',
  gained: '{name} is newly covered in {year}.',
  gainedAsGeneric: 'The generic of {name} is newly covered in {year}.',
  moved: '{name} moves from the tier {from} to {to} in {year}.',
  restricted: 'In {year}, {name} has a new restriction: {added}.',
  notListed: '{name} is not on the {year} drug list.',
  unknown: 'We cannot tell whether the coverage of {name} changes.',
} as const;

type ChangeSentence = keyof typeof changeSentences;

export type DrugChange = NonNullable<Renewal['drugs']>[number];

/** A restriction is new only if the earlier list ruled it out. */
export const listNewRestrictions = (previous: QuotedDrug, next: QuotedDrug) =>
  listRestrictions(next, (flag) => previous[flag] === false);

/** Returns the sentences that tell a change, and their values. */
export function explainChange({ change, previous, next }: DrugChange, year: number) {
  const added = listNewRestrictions(previous, next);
  const isGeneric = next.coverage === 'generic-listed';
  const sentences: Record<typeof change, ChangeSentence[]> = {
    'loses-coverage': [isGeneric ? 'keptAsGeneric' : 'lost'],
    'gains-coverage': [isGeneric ? 'gainedAsGeneric' : 'gained'],
    'other-tier': added.length > 0 ? ['moved', 'restricted'] : ['moved'],
    'new-restriction': ['restricted'],
    unknown: [next.coverage === 'not-listed' ? 'notListed' : 'unknown'],
    none: [],
  };
  const values = { name: nameDrug(next), year, from: previous.tier ?? '', to: next.tier ?? '' };
  return { sentences: sentences[change], values, added };
}
