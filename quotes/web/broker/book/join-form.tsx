import { useState } from 'preact/hooks';
import { Field } from '../../../../web/ui/field.tsx';
import { joinClients } from '../clients/doubts.ts';
import { findContact, findFacts, nameClient } from '../clients/household.ts';
import type { SavedClient } from '../clients/list.ts';
import { Action } from '../clients/list-notes.tsx';
import { show } from '../clients/merge.ts';
import type { OpenList } from '../clients/use-list.ts';

/** Joins a client whom the export lacks with one whom it has, even if Planbase sees no likeness. */
export function JoinForm({ client, open }: { readonly client: SavedClient; readonly open: OpenList }) {
  const [isOpen, setOpen] = useState(false);
  const [chosen, setChosen] = useState('');
  const { clients, planYear } = open.list;
  const others = clients.filter(({ listed, isMissing }) => listed !== undefined && !isMissing);
  if (others.length === 0) return null;
  if (!isOpen)
    return (
      <div class="list-tools">
        <Action text="Join with a client of the export" onClick={() => setOpen(true)} />
      </div>
    );
  const describe = (other: SavedClient) => {
    const facts = findFacts(other, planYear);
    return [nameClient(other), findContact(other).phone, show('address', facts), show('people', facts)]
      .filter(Boolean)
      .join(' · ');
  };
  const join = (event: Event) => {
    event.preventDefault();
    const other = others.find(({ id }) => id === chosen);
    const question = `Make one client of ${nameClient(client)} and ${other && describe(other)}, with the notes of both? This cannot be undone.`;
    if (other !== undefined && confirm(question))
      open.change((list) => joinClients(list, client.id, other.id));
  };
  return (
    <form class="join" onSubmit={join}>
      <Field for="same-as" label="The same person as">
        <select
          id="same-as"
          required
          value={chosen}
          onChange={({ currentTarget }) => setChosen(currentTarget.value)}
        >
          <option value="">Choose a client</option>
          {others
            .toSorted((a, b) => nameClient(a).localeCompare(nameClient(b)))
            .map((other) => (
              <option key={other.id} value={other.id}>
                {describe(other)}
              </option>
            ))}
        </select>
      </Field>
      <button type="submit">Join</button>
    </form>
  );
}
