/** Names what an update changes for one client. */
import { hasCare } from '../../address/shopper.ts';
import { findContact, findFacts } from './household.ts';
import type { SavedClient } from './list.ts';
import { listResidents, show } from './merge.ts';

function describe(client: SavedClient, planYear: number): Record<string, unknown> {
  const { name, ownName, listed, doneFor } = client;
  const facts = findFacts(client, planYear);
  const people = listResidents(facts).map(({ person }) => person);
  return {
    name: ownName || name,
    plan: show('plan', facts),
    [`policy for ${planYear}`]: listed?.newPolicy,
    'tax credit': [listed?.isOffExchange, listed?.ichra, listed?.losesCredit].map((each) => each || false),
    income: [show('income', facts), show('previous income', facts)],
    address: show('address', facts),
    household: [
      show('household size', facts),
      people.map(({ care, drugs, pastUse, ...person }) => JSON.stringify(person)).sort(),
      facts.query.get('jobOffer'),
    ],
    'care and drugs': people
      .filter((person) => hasCare(person) || person.drugs?.length || person.pastUse)
      .map(({ care, drugs, pastUse }) => [care, drugs, pastUse]),
    ...findContact(client),
    problems: Boolean(listed?.problems.length),
    done: doneFor === planYear,
  };
}

export function listDifferences(before: SavedClient, after: SavedClient, planYear: number): string[] {
  const [old, current] = [describe(before, planYear), describe(after, planYear)];
  const facts = Object.keys(current).filter(
    (fact) => JSON.stringify(old[fact]) !== JSON.stringify(current[fact]),
  );
  return before.listed === undefined && after.listed !== undefined ? ['now in the file', ...facts] : facts;
}
