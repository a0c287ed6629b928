import { useEffect, useState } from 'preact/hooks';
import { parseObjectId } from '../../../../src/plan/id.ts';
import { parseQuery, type Query } from '../../../../web/address/query.ts';
import { focusContent } from '../../../../web/navigation/focus.ts';
import { navigate, toHref } from '../../../../web/navigation/location.ts';
import { Field } from '../../../../web/ui/field.tsx';
import { Icon } from '../../../../web/ui/icon.tsx';
import { Link, Loaded } from '../../../../web/ui/parts.tsx';
import { describeClient } from '../../../people-files/book/groups.ts';
import type { Renewed } from '../../../people-files/book/renew-book.ts';
import { listRemarks } from '../../../people-files/book/report.ts';
import { chooseLanguage } from '../../messages/language.ts';
import { languages } from '../../messages/languages.ts';
import { useAgency } from '../../ui/print/agency.ts';
import { AgencyForm } from '../../ui/print/agency-form.tsx';
import { NameField } from '../../ui/print/name-field.tsx';
import { changeClient, removeClients } from '../clients/changes.ts';
import { listContactEdits } from '../clients/differences.ts';
import { OpenDoubts } from '../clients/doubt-question.tsx';
import {
  findContact,
  findEarlierCredit,
  findQuery,
  findYear,
  listConflicts,
  listEdits,
  nameClient,
} from '../clients/household.ts';
import type { SavedClient } from '../clients/list.ts';
import { Action, StorageFault } from '../clients/list-notes.tsx';
import type { OpenList } from '../clients/use-list.ts';
import { Phone } from './client-table.tsx';
import { CorrectionForm } from './correction-form.tsx';
import { DoneButton } from './done-button.tsx';
import { JoinForm } from './join-form.tsx';
import { Proposals } from './proposal.tsx';
import { useRenewal, type Work } from './use-renewals.ts';
import { findNext, listCalls } from './work.ts';

interface Props {
  readonly client: SavedClient;
  readonly query: Query;
  readonly open: OpenList;
  /** The whole list, once it is quoted. */
  readonly work: Work | undefined;
}

/** One client: the proposal, and next to it what only the broker sees. */
export function ClientPage({ client, query, open, work }: Props) {
  const { key } = client;
  const { planYear } = open.list;
  const { loading, entry } = useRenewal(open.list, client);
  const [wantsForm, setWantsForm] = useState(false);
  const [isEditing, setEditing] = useState(false);
  const letterhead = useAgency();
  useEffect(focusContent, []);
  const [opened] = useState(client);
  const change = (changes: Partial<SavedClient>) =>
    open.change((list) => changeClient(list, key, changes, opened));
  const { phone, language } = findContact(client);
  const next = work && findNext(listCalls(work.groups, query.get('group')), key);
  const finish = () => {
    change({ doneFor: planYear });
    navigate(toHref({ client: next?.client.id ?? '' }));
  };
  const hasPaper = entry?.row.quote !== undefined;
  const hasProblems = Boolean(entry?.row.problems.length);
  const showsForm = wantsForm || hasProblems;
  return (
    <div class="client">
      <div class="row screen">
        <Link to={{ client: '' }}>All clients</Link>
        <span class="soft">
          / <b>{nameClient(client)}</b>{' '}
          {phone && (
            <>
              · <Phone of={phone} />
            </>
          )}{' '}
          {client.doneFor === planYear && '· Done'}
        </span>
        <span class="push row">
          {hasPaper &&
            Object.entries(languages).map(
              ([tag, { name }]) =>
                tag !== chooseLanguage([language]) && (
                  <button key="language" type="button" lang={tag} onClick={() => change({ language: tag })}>
                    {name}
                  </button>
                ),
            )}
          {hasPaper && (
            <button type="button" onClick={() => print()}>
              <Icon of="print" /> Print
            </button>
          )}
          <DoneButton hasNext={next !== undefined} onDone={finish} />
        </span>
      </div>
      <StorageFault open={open} />
      <div class="sheets">
        {!isEditing && <OpenDoubts open={open} about={client} />}
        {entry && !hasPaper && (
          <h1>{entry.row.enrolled ? 'This client has enrolled.' : 'This client has no proposal yet.'}</h1>
        )}
        {entry && showsForm && (
          <CorrectionForm
            client={client}
            open={open}
            problems={entry.row.problems}
            onEdit={() => setEditing(true)}
            onClose={() => {
              setEditing(false);
              setWantsForm(false);
              focusContent();
            }}
          />
        )}
        <Loaded of={loading}>
          {({ entries }) => hasPaper && <Proposals of={entries} agency={letterhead.agency} />}
        </Loaded>
      </div>
      <aside class="screen" aria-label="Only for you">
        {entry && !hasProblems && <Advice client={client} row={entry.row} planYear={planYear} />}
        {client.isMissing && <small>This client is no longer in your export.</small>}
        {client.listed?.kept && <small>From an earlier file: {client.listed.kept.join(', ')}.</small>}
        <Edits client={client} planYear={planYear} />
        {entry && !showsForm && (
          <button type="button" onClick={() => setWantsForm(true)}>
            Correct the household
          </button>
        )}
        {hasPaper && <AgencyForm of={letterhead} />}
        <NameField id="phone" label="Client’s phone" value={phone} onInput={(phone) => change({ phone })} />
        <Field for="notes" label="Your notes">
          <textarea
            id="notes"
            rows={4}
            maxLength={2_000}
            value={client.notes ?? ''}
            onInput={({ currentTarget }) => change({ notes: currentTarget.value })}
          />
          {client.listed?.notes && <small>From the file: {client.listed.notes}</small>}
        </Field>
        {/* These act on the saved household, and would miss what is being typed. */}
        {!isEditing && (client.isMissing || client.listed === undefined) && (
          <JoinForm client={client} open={open} />
        )}
        {!isEditing && <Actions client={client} open={open} row={entry?.row} />}
      </aside>
    </div>
  );
}

function Advice({
  client,
  row,
  planYear,
}: {
  readonly client: SavedClient;
  readonly row: Renewed;
  readonly planYear: number;
}) {
  const { title, text } = describeClient(row);
  const year = findYear(client);

  const remarks = [
    year !== planYear &&
      `The income is from ${year}, and the ages are counted from then. Update the list to renew their plan.`,
    ...(row.quote ? listRemarks(row).filter((remark) => !text.includes(remark)) : []),
  ];
  return (
    <section>
      <h2>{title}</h2>
      <p>{text}</p>
      {remarks.map((remark) => remark && <small key={remark}>{remark}</small>)}
    </section>
  );
}

function Edits({ client, planYear }: { readonly client: SavedClient; readonly planYear: number }) {
  const edits = [
    ...listContactEdits(client).map(({ name, before, after }) => ({
      topic: name,
      own: before || 'none',
      file: after,
    })),
    ...listEdits(client, planYear),
  ];
  const hasConflict = listConflicts(client, planYear).length > 0;
  if (edits.length === 0 && !hasConflict) return null;
  return (
    <section>
      <h2>Your changes</h2>
      {edits.map(({ topic, own, file }) => (
        <small key={topic}>
          {topic.charAt(0).toUpperCase() + topic.slice(1)}: <b>{own}</b> (in the file: {file})
        </small>
      ))}
      {hasConflict && <small>To confirm or change them, select Correct the household and then Save.</small>}
    </section>
  );
}

const hasPlanId = (query: Query): boolean => parseObjectId(query.get('currentPlan') ?? '') !== undefined;

function Actions({
  client,
  open,
  row,
}: Pick<Props, 'client' | 'open'> & { readonly row: Renewed | undefined }) {
  const { key, listed, saved } = client;
  const [query, year] = [findQuery(client, open.list.planYear), findYear(client)];
  // An export names a plan by its insurer's ID, and may leave the county to the ZIP code.
  const found = {
    ...(!hasPlanId(query) && { currentPlan: row?.request?.currentPlan ?? '' }),
    ...(row?.quote && { county: row.quote.county }),
    ...findEarlierCredit(client),
  };
  const asSaved = parseQuery(saved?.query);
  const remove = () => {
    if (!confirm(`Delete ${nameClient(client)}?`)) return;
    open.change((list) => removeClients(list, (each) => each.key === key));
    navigate(toHref({ client: '' }), 'replaceState');
  };
  const opened = { client: client.id, clientName: nameClient(client) };
  const revert = () =>
    confirm('Discard your changes to this household, with its care and drugs?') &&
    open.change((list) => changeClient(list, key, { saved: undefined }));
  return (
    <div class="list-tools">
      <a
        href={toHref({ ...found, ...opened }, saved || listed?.problems.length === 0 ? query : parseQuery())}
      >
        Open in the plan finder
      </a>
      {saved && year !== open.list.planYear && (
        <a
          href={toHref(
            { planYear: `${year}`, ...opened, ...(!hasPlanId(asSaved) && { currentPlan: '' }) },
            asSaved,
          )}
        >
          Open as saved, for {year}
        </a>
      )}
      {listed && saved && <Action text="Use the file’s household" onClick={revert} />}
      <Action text="Delete this client" onClick={remove} />
    </div>
  );
}
