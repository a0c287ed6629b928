/** English needs no catalog: a text of the page is its own ID, and the rules word their results in English. */

import { writeLimit } from '../../../files/sheets/cells.ts';
import { toPrice } from '../../../src/plan/care/cost-sharing.ts';
import { namedServices } from '../../../src/plan/care/service-words.ts';
import type { Note, Quote, Renewal, Subsidy } from '../../../src/plan/types.ts';
import { fillIn } from '../../../web/language.ts';
import { creditSource, warnIfYearIsOver } from '../../rules/rating/source.ts';

const toText = ({ text }: Note): string => text;

export const english = {
  language: 'en',
  text: fillIn,
  price: toPrice,
  limit: writeLimit,
  place: (name: string) => name,
  services: namedServices,
  benefit: ({ name }: { readonly code?: string; readonly name: string }) => name,
  assumption: toText,
  planNote: toText,
  renewalNote: toText,
  step: (step: Subsidy['steps'][number]): { text: string; source: string } => step,
  // Which plan hides the benchmark matters only to whoever keeps the data.
  subsidy: ({ detail }: Subsidy) => detail.replace(/ \(plan .*\)\.$/, '.'),
  renewal: ({ detail }: Renewal) => detail,
  source: creditSource,
  yearWarning: warnIfYearIsOver,
  disclaimer: ({ disclaimer }: Quote): string => disclaimer,
};

/** What a language must be able to say. */
export type Words = typeof english;
