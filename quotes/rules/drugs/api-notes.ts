/** The API's notes about drugs. The page says the same from their values, so it does not download these. */
import type { Note, QuotedDrug } from '../../../src/plan/types.ts';
import { nameDrug } from './notes.ts';
import { changeSentences, type DrugChange, explainChange } from './wording.ts';

/** These follow the sentence that says that the cost is unknown. */
const costUnknownSentences: Record<NonNullable<QuotedDrug['costUnknownReason']>, string> = {
  'needs-price': 'Add the full price of one fill.',
  'needs-generic-price': "It depends on the generic's price. Add the generic instead, with its price.",
  'unknown-tier': "The name of its tier does not say which of the plan's prices applies.",
  'unknown-cost-sharing': 'This plan states no price for its tier.',
  'unknown-coverage': "Check the insurer's drug list to see whether it is covered.",
};

export function noteDrugs(drugs: readonly QuotedDrug[]): Note[] {
  const notes: Note[] = [];
  for (const drug of drugs) {
    const { coverage, listedAs, costUnknownReason } = drug;
    if (coverage === 'generic-listed') {
      const text = `This plan lists only the generic of ${nameDrug(drug)}. The cost assumes that you switch to it.`;
      notes.push({ code: 'drug-generic-listed', text });
    } else if (coverage === 'not-listed') {
      const text = `${nameDrug(drug)} is not on this plan's drug list, so its full price comes on top of the out-of-pocket maximum.`;
      notes.push({ code: 'drug-not-listed', text });
    } else if (listedAs !== undefined) {
      notes.push({
        code: 'drug-listed-as',
        text: `This plan lists ${nameDrug(drug)} as ${listedAs}, whose full price may differ.`,
      });
    }
    if (costUnknownReason !== undefined) {
      const text = `The exact cost of ${nameDrug(drug)} is unknown. ${costUnknownSentences[costUnknownReason]}`;
      notes.push({ code: 'drug-cost-unknown', text });
    }
  }
  return notes;
}

/** Where a note says it differently, by the sentences that it replaces. */
const changeNotes: Readonly<Record<string, string>> = {
  keptAsGeneric: '{name} is no longer covered in {year}. Its generic is.',
  'moved restricted': '{name} moves from the tier {from} to {to} in {year}, with a new restriction: {added}.',
  unknown: "It is unknown whether the coverage of {name} changes. Check the insurer's drug list.",
};

export function noteChange(drug: DrugChange, year: number): Note[] {
  const { sentences, values, added } = explainChange(drug, year);
  const [first] = sentences;
  if (first === undefined) return [];
  const known: Readonly<Record<string, string | number>> = { ...values, added: added.join(' and ') };
  const sentence = changeNotes[sentences.join(' ')] ?? changeSentences[first];
  const text = sentence.replaceAll(/\{(\w+)\}/g, (_, name: string) => `${known[name]}`);
  return [{ code: `drug-${drug.change}`, text }];
}
