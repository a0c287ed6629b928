import type { ComponentChildren, ComponentProps } from 'preact';
import { useState } from 'preact/hooks';
import type { Query } from '../../../../web/address/query.ts';
import { hasPlace } from '../../../../web/address/subject.ts';
import { Band } from '../../../../web/ui/band.tsx';
import { useTitle } from '../../../../web/ui/parts.tsx';
import { Note } from '../../ui/note.tsx';
import { findClient } from '../clients/household.ts';
import { ImportForm, useImport } from '../clients/import-form.tsx';
import { EarlierClients, Forget, KeepQuestion, StorageFault } from '../clients/list-notes.tsx';
import { SaveForm } from '../clients/save-form.tsx';
import { type OpenList, useList } from '../clients/use-list.ts';
import { AllProposals } from './all-proposals.tsx';
import { ClientPage } from './client-page.tsx';
import { useRenewal, useRenewals } from './use-renewals.ts';
import { WorkList } from './work-list.tsx';

/** A broker's clients. The title and the address have no name, because the browser's history keeps both. */
export function BookView(props: {
  readonly query: Query;
  /** Offers the plan finder's quote as a workbook. */
  readonly download: ComponentChildren;
}) {
  const { query, download } = props;
  useTitle('Clients');
  const open = useList();
  const importing = useImport(open);
  const [status, setStatus] = useState('');
  if (hasPlace(query)) return <Save query={query} open={open} onSaved={setStatus} download={download} />;
  if (open.list.clients.length > 0)
    return (
      <>
        <Book query={query} open={open} importing={importing} status={status} />
        <KeepQuestion open={open} />
      </>
    );
  return (
    <>
      <Band
        title="See which clients need a call."
        text="Choose your export, and get a work list and a proposal for each client. Names, phone numbers and dates of birth never leave this browser."
      />
      <ImportForm of={importing} open={open} />
      <div class="notes">
        <StorageFault open={open} />
        <EarlierClients open={open} />
        {query.has('client') && (
          <Note text="That client is not here. A list that you have not kept in this browser is only in its own tab." />
        )}
        <p class="soft">To add one client, get a quote in the plan finder and select Save household.</p>
        {open.list.lastKey > 0 && <Forget open={open} onForgotten={importing.reset} />}
      </div>
    </>
  );
}

function Save(props: Omit<ComponentProps<typeof SaveForm>, 'openedPlan'>) {
  const { entry } = useRenewal(props.open.list, findClient(props.open.list, props.query));
  return <SaveForm {...props} openedPlan={entry?.row.request?.currentPlan} />;
}

function Book(props: {
  readonly query: Query;
  readonly open: OpenList;
  readonly importing: ReturnType<typeof useImport>;
  readonly status: string;
}) {
  const { query, open } = props;
  const work = useRenewals(open.list);
  const client = findClient(open.list, query);
  const [lastOpened, setLastOpened] = useState<number>();
  if (client !== undefined) {
    if (lastOpened !== client.key) setLastOpened(client.key);
    return <ClientPage key={client.id} client={client} query={query} open={open} work={work.value} />;
  }
  if (query.has('client', 'all')) return <AllProposals query={query} work={work} />;
  return <WorkList {...props} work={work} lastOpened={lastOpened} />;
}
