import { useEffect } from 'preact/hooks';
import { count } from '../../../../src/lib/count.ts';
import { inGroups } from '../../../../src/lib/groups.ts';
import type { Query } from '../../../../web/address/query.ts';
import type { Loading } from '../../../../web/api.ts';
import { focusContent } from '../../../../web/navigation/focus.ts';
import { Icon } from '../../../../web/ui/icon.tsx';
import { Long } from '../../../../web/ui/long.tsx';
import { Link, Loaded } from '../../../../web/ui/parts.tsx';
import { listDoubts } from '../../../people-files/book/groups.ts';
import { readPage } from '../../address/page-number.ts';
import { Note } from '../../ui/note.tsx';
import { useAgency } from '../../ui/print/agency.ts';
import { AgencyForm } from '../../ui/print/agency-form.tsx';
import { nameClient } from '../clients/household.ts';
import { Proposals } from './proposal.tsx';
import type { Entry, Work } from './use-renewals.ts';

/** A browser's print preview takes minutes for more. */
const maxPages = 250;

/** A page for each client of the list or of a group, the most urgent first. The screen shows the first. */
export function AllProposals({ query, work }: { readonly query: Query; readonly work: Loading<Work> }) {
  return <Loaded of={work}>{(value) => <Pages query={query} work={value} />}</Loaded>;
}

function Pages({ query, work: { groups } }: { readonly query: Query; readonly work: Work }) {
  const letterhead = useAgency();
  useEffect(focusContent, []);
  const chosen = groups.find(({ name }) => query.has('group', name));
  const waiting = (chosen?.entries ?? groups.flatMap(({ entries }) => entries)).filter(
    ({ row }) => !row.enrolled,
  );
  const missing = waiting.filter(({ client }) => client.isMissing);
  const all = waiting.filter(({ client }) => !client.isMissing);
  const unquoted = all.filter(({ row }) => row.quote === undefined);
  const stacks = inGroups(
    all.filter(({ row }) => row.quote !== undefined),
    maxPages,
  );
  const page = Math.min(readPage(query), stacks.length);
  const stack = stacks[page - 1] ?? [];
  const doubted = stack.filter(({ row }) => listDoubts(row).length > 0).length;
  return (
    <div class="client">
      <div class="row screen">
        <Link to={{ client: '', page: '' }}>All clients</Link>
        <span class="soft">
          / {chosen?.title ?? 'All proposals'} {stacks.length > 1 && `· Part ${page} of ${stacks.length}`}
        </span>
        <span class="push row">
          {page < stacks.length && (
            <Link class="button" to={{ page: `${page + 1}` }}>
              Next part
            </Link>
          )}
          {stack.length > 0 && (
            <button class="go" type="button" onClick={() => print()}>
              <Icon of="print" /> Print {count(stack.length, 'page')}
            </button>
          )}
        </span>
      </div>
      <div class="sheets">
        {stack.length > 0 ? (
          <Proposals of={stack} agency={letterhead.agency} />
        ) : (
          <h1>No client has a proposal yet.</h1>
        )}
      </div>
      <aside class="screen" aria-label="Only for you">
        <p>Each client gets one page, in their language. This is the first.</p>
        {doubted > 0 && (
          <Note
            isWarning
            text={`The figures of ${count(doubted, 'client')} are in doubt. The list says why.`}
          />
        )}
        <AgencyForm of={letterhead} />
        <Skipped
          of={unquoted}
          title={`${count(unquoted.length, 'client has', 'clients have')} no quote, and no page`}
        />
        <Skipped
          of={missing}
          title={`${count(missing.length, 'client is', 'clients are')} no longer in your export, and left out`}
        />
      </aside>
    </div>
  );
}

function Skipped({ of: entries, title }: { readonly of: readonly Entry[]; readonly title: string }) {
  if (entries.length === 0) return null;
  return (
    <section>
      <h2>{title}</h2>
      <Long of={entries}>{({ client }) => <small key={client.key}>{nameClient(client)}</small>}</Long>
    </section>
  );
}
