import { isYes } from '../../../../src/plan/kind.ts';
import type { Plan } from '../../../../src/plan/types.ts';
import { isMinor } from '../../../rules/expected/notes.ts';
import { Note } from '../../ui/note.tsx';
import { describeFictional, listOfferNotes } from '../finder/notes.tsx';
import type { QuotedPlan } from '../finder/quotes.ts';

export const listMajorNotes = (offer: QuotedPlan): string[] =>
  listOfferNotes({
    ...offer,
    item: { ...offer.item, notes: offer.item.notes?.filter((note) => !isMinor(note)) },
  });

/** Warns that the amounts below may be wrong: for the given reasons, or because a plan is fictional. */
export function Warnings(props: { readonly plans: readonly Plan[]; readonly texts: readonly string[] }) {
  const isFictional = props.plans.some(({ attributes }) => isYes(attributes?.['fictional']));
  return (
    <>
      {[...(isFictional ? [describeFictional()] : []), ...props.texts].map((text) => (
        <Note key={text} text={text} isWarning />
      ))}
    </>
  );
}
