import { useMemo, useState } from 'preact/hooks';
import { count } from '../../../../src/lib/count.ts';
import { findToday } from '../../../../src/lib/days.ts';
import type { Query } from '../../../../web/address/query.ts';
import { toHref } from '../../../../web/navigation/location.ts';
import { Band, type Headline } from '../../../../web/ui/band.tsx';
import { Icon } from '../../../../web/ui/icon.tsx';
import { Long } from '../../../../web/ui/long.tsx';
import { Link, Loaded } from '../../../../web/ui/parts.tsx';
import { findCallDeadline } from '../../../people-files/book/groups.ts';
import type { Renewals } from '../../../people-files/book/renew-book.ts';
import { listNotes, listWarnings, toRenewalSheets } from '../../../people-files/book/report.ts';
import { findCalendar } from '../../../rules/enrollment/calendar.ts';
import { countDays, type Day } from '../../../rules/enrollment/days.ts';
import { describeDeadline, toDayName } from '../../ui/deadline.ts';
import { DownloadButton } from '../../ui/download.tsx';
import { Note } from '../../ui/note.tsx';
import { OpenDoubts } from '../clients/doubt-question.tsx';
import { findContact, nameClient } from '../clients/household.ts';
import { ImportForm, type useImport } from '../clients/import-form.tsx';
import {
  Action,
  DownloadCopy,
  EarlierClients,
  Forget,
  KeepNote,
  MissingClients,
  NewYear,
  StorageFault,
} from '../clients/list-notes.tsx';
import type { OpenList } from '../clients/use-list.ts';
import { ClientTable } from './client-table.tsx';
import type { Entry, useRenewals, Work } from './use-renewals.ts';
import { findNext, isFound, listCalls } from './work.ts';

interface Props {
  readonly query: Query;
  readonly open: OpenList;
  readonly importing: ReturnType<typeof useImport>;
  readonly work: ReturnType<typeof useRenewals>;
  readonly status: string;
  /** The key of the client to return to. */
  readonly lastOpened: number | undefined;
}

/** For clients without a special enrollment period. */
function describeUsual(state: string, planYear: number): string {
  const calendar = findCalendar(findToday(), { state, planYear });
  const { title, text } = describeDeadline(calendar, { state });
  return calendar.status === 'open' ? title : `${title} ${text}`;
}

function describeDaysLeft(deadline: Day): string {
  const days = countDays(findToday(), deadline);
  return days === 0 ? 'That is today.' : `${count(days, 'day')} left.`;
}

/** @param calls those that are not done */
function describeDeadlines({ book: { planYear }, entries }: Work, calls: readonly Entry[]): string {
  const states = [...new Set(entries.flatMap(({ row }) => row.quote?.state ?? []))];
  const [text = '', other] = new Set(states.map((state) => describeUsual(state, planYear)));
  const calendar = findCalendar(findToday(), { state: states[0] ?? '', planYear });
  const usual = other === undefined && calendar.status === 'open' ? calendar.deadline : undefined;
  const deadlines = calls.flatMap(({ row }) => findCallDeadline(row) ?? []).sort();
  const [first] = deadlines;
  if (first !== undefined && calendar.status !== 'not-begun' && (usual === undefined || first < usual)) {
    const clients = count(deadlines.filter((day) => day === first).length, 'client');
    return `The first deadline is ${toDayName(first)}, for ${clients}. ${describeDaysLeft(first)}`;
  }
  if (other !== undefined) return 'Deadlines differ by state, and each proposal has its own.';
  return text === '' || usual === undefined ? text : `${text} ${describeDaysLeft(usual)}`;
}

function conclude(work: Work): Headline {
  const calls = listCalls(work.groups, null);
  const waiting = calls.filter(({ isDone }) => !isDone);
  const [left, done] = [waiting.length, calls.length - waiting.length];
  const { length: enrolled = 0 } = work.groups.find(({ name }) => name === 'enrolled')?.entries ?? {};
  const renewed = waiting.filter(({ row }) => row.autoRenewed).length;
  const progress =
    done > 0 &&
    `${done.toLocaleString('en-US')} of ${calls.length.toLocaleString('en-US')} ${done === 1 ? 'is' : 'are'} done.`;
  const need = `${count(left, 'client')}${done > 0 ? ' still' : ''} ${left === 1 ? 'needs' : 'need'} a call.`;
  return {
    title: left > 0 ? need : done > 0 ? 'All calls are done.' : 'No client needs a call.',
    text: [
      renewed > 0 && `That includes ${count(renewed, 'automatic renewal')}.`,
      progress,
      enrolled > 0 && `${count(enrolled, 'client has', 'clients have')} enrolled.`,
      describeDeadlines(work, waiting),
    ]
      .filter(Boolean)
      .join(' '),
  };
}

/** With the broker's own notes and phone numbers, which may have changed since the quotes. */
function toRenewals({ book, entries }: Work): Renewals {
  const rows = entries.map(({ client, row, isDone }) => {
    const contact = findContact(client);
    return {
      ...row,
      client: { ...row.client, ...contact, notes: `${isDone ? 'Done. ' : ''}${contact.notes}`.trim() },
    };
  });
  return { book, rows };
}

export function WorkList(props: Props) {
  const { query, open, importing, work } = props;
  const [search, setSearch] = useState('');
  const { groups = [] } = work.value ?? {};
  const chosen = groups.find(({ name }) => query.has('group', name));
  const next = findNext(listCalls(groups, query.get('group')));
  const isSearching = search.trim() !== '';
  // A caller can be in any group.
  const shown = isSearching
    ? groups.map((group) => ({
        ...group,
        entries: group.entries.filter(({ client }) => isFound(client, search)),
      }))
    : chosen
      ? [chosen]
      : groups;
  const found = shown.flatMap(({ entries }) => entries).length;
  const total = open.list.clients.length;
  return (
    <div class="book">
      <Band
        {...(work.value
          ? conclude(work.value)
          : {
              title: work.error ? 'The clients could not be quoted.' : `Quoting ${count(total, 'client')}…`,
            })}
      >
        <div class="row screen">
          {work.value && !chosen?.entries.every(({ row }) => row.enrolled) && (
            <Link class="button" to={{ client: 'all' }}>
              <Icon of="print" /> {chosen ? 'Print these proposals' : 'Print all proposals'}
            </Link>
          )}
          {next && (
            <Link class={importing.isOpen ? 'button' : 'button go'} to={{ client: next.client.id }}>
              <span>Next client: {nameClient(next.client)}</span> <Icon of="right" />
            </Link>
          )}
        </div>
      </Band>
      <div class="work">
        <nav class="groups screen" aria-label="Groups of clients">
          <label class="find-client">
            <Icon of="search" />
            <input
              type="search"
              placeholder="Name or phone"
              aria-label="Search clients"
              autocomplete="off"
              value={search}
              onInput={({ currentTarget }) => setSearch(currentTarget.value)}
            />
          </label>
          <div>
            {[{ name: '', title: 'All clients', entries: { length: total } }, ...groups].map(
              ({ name, title, entries }) => (
                <a
                  key={name}
                  href={toHref({ group: name })}
                  aria-current={name === (chosen?.name ?? '') || undefined}
                  onClick={() => setSearch('')}
                >
                  {title} <b>{entries.length.toLocaleString('en-US')}</b>
                </a>
              ),
            )}
          </div>
        </nav>
        <div class="notes">
          <StorageFault open={open} />
          <KeepNote open={open} />
          <EarlierClients open={open} />
          <NewYear open={open} planYear={importing.newYear} />
          <MissingClients open={open} />
          {importing.pending === undefined && <OpenDoubts open={open} />}
          {importing.isOpen && <ImportForm of={importing} open={open} />}
          <p role="status">
            {isSearching ? `${count(found, 'client')} found.` : importing.status || props.status}
          </p>
          {work.value === undefined && work.error === undefined ? (
            <progress aria-label="Quoted clients" value={work.progress} max={total} />
          ) : (
            <Loaded of={work}>
              {(value) => (
                <>
                  <Warnings work={value} />
                  {found > 0 && (
                    <ClientTable
                      groups={shown}
                      open={open}
                      isWhole={isSearching || chosen !== undefined}
                      next={next}
                      lastOpened={props.lastOpened}
                    />
                  )}
                  <About work={value} />
                </>
              )}
            </Loaded>
          )}
        </div>
        <Tools {...props} />
      </div>
    </div>
  );
}

const withRows = ({ book, entries }: Work): Renewals => ({ book, rows: entries.map(({ row }) => row) });

function Warnings({ work }: { readonly work: Work }) {
  const warnings = useMemo(() => listWarnings(withRows(work)), [work.book]);
  return (
    <>
      {warnings.map((text) => (
        <Note key={text} text={text} isWarning />
      ))}
    </>
  );
}

function About({ work }: { readonly work: Work }) {
  const notes = useMemo(() => listNotes(withRows(work)), [work.book]);
  return (
    <section class="assumptions" aria-labelledby="about">
      <h2 id="about">About these figures</h2>
      <Long of={notes}>{(text, at) => <p key={at}>{text}</p>}</Long>
    </section>
  );
}

function Tools({ open, importing, work: { value: work } }: Props) {
  const { list } = open;
  const showForm = () => {
    importing.change({ isOpen: true });
    // The form is not there yet.
    setTimeout(() => document.querySelector<HTMLElement>('.import [type=file]')?.focus());
  };
  return (
    <aside class="list-tools screen" aria-label="The list">
      <small>
        {open.fault ? 'Not saved.' : open.isKept ? 'Saved in this browser only.' : 'Only in this tab.'}{' '}
        {list.importedOn !== undefined && `Imported ${toDayName(list.importedOn)}.`}
      </small>
      <Action text="Update the list" onClick={showForm} />
      {importing.source !== undefined && <Action text="How the file was read" onClick={showForm} />}
      <DownloadCopy list={list} />
      <Forget open={open} onForgotten={importing.reset} />
      {work && (
        <DownloadButton
          fileName={`renewals-${list.planYear}`}
          toSheets={() => toRenewalSheets(toRenewals(work))}
        />
      )}
    </aside>
  );
}
