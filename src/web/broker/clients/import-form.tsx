/** Takes an export or a downloaded copy into the list. The first export starts the list; a later one shows what it would change. */

import { useEffect, useMemo, useState } from 'preact/hooks';
import exampleText from '../../../../examples/clients.csv' with { type: 'text' };
import { count } from '../../../lib/count.ts';
import { findToday } from '../../../lib/days.ts';
import type { Book } from '../../../people-files/book/read-book.ts';
import { findShoppingYear } from '../../../plan/enrollment/enrollment.ts';
import { toReason, useLoaded } from '../../api.ts';
import { Field } from '../../ui/field.tsx';
import { Long } from '../../ui/long.tsx';
import { askWorker } from '../../ui/worker/ask.ts';
import { ColumnReview } from '../spreadsheet/column-review.tsx';
import { FilePicker } from '../spreadsheet/file-picker.tsx';
import { type Source, toSource, toSpreadsheet } from '../spreadsheet/source.ts';
import { addList, importBook, type Update } from './changes.ts';
import { nameClient } from './household.ts';
import { readCopy } from './list.ts';
import type { OpenList } from './use-list.ts';

const example = new File([exampleText], 'example-clients.csv', { type: 'text/csv' });
const [minYear, maxYear] = [2000, 2999];

interface State {
  readonly year: string;
  readonly source?: Source | undefined;
  /** Whether the form is shown above a list. */
  readonly isOpen?: boolean;
  /** The book that the list has already. */
  readonly taken?: Book | undefined;
  readonly status?: string;
  readonly error?: string;
}

const describeUpdate = ({ added, changed, missing }: Update): string =>
  `${count(added.length, 'client')} added, ${changed.length} changed, ${missing.length} no longer in the file.`;

const describeRead = ({ file, clients, leftOut }: Book): string =>
  `${count(clients.length, 'client')} read from ${file}.${leftOut.length > 0 ? ` ${leftOut.length} left out, for the reasons below the list.` : ''}`;

export function useImport(open: OpenList) {
  const start = { year: `${Math.max(open.list.planYear, findShoppingYear(new Date()))}` };
  const [state, setState] = useState<State>(start);
  const { year, source, taken } = state;
  const planYear = Number(year);
  const isYear = Number.isInteger(planYear) && planYear >= minYear && planYear <= maxYear;
  const change = (changes: Partial<State>) =>
    setState(({ status, error, ...last }) => ({ ...last, ...changes }));
  const read = useLoaded(
    async () =>
      source && isYear ? await askWorker('book', { ...toSpreadsheet(source), planYear }) : undefined,
    `${source?.version} ${year}`,
  );
  const book =
    !read.isOld && read.value !== undefined && !('stop' in read.value) && read.value !== taken
      ? read.value
      : undefined;
  const take = (book: Book, status: string) => {
    const today = findToday();
    open.change((list) => importBook(list, book, today).list);
    change({ taken: book, isOpen: false, status });
  };
  const isEmpty = open.list.clients.length === 0;
  useEffect(() => {
    if (book !== undefined && isEmpty) take(book, describeRead(book));
  }, [book]);
  const choose = async (file: File) => {
    if (!/\.json$/i.test(file.name)) return change({ source: toSource(file) });
    try {
      const copy = await readCopy(file, new Date());
      const added = addList(open.list, copy).clients.length - open.list.clients.length;
      open.change((list) => addList(list, copy));
      return change({
        source: undefined,
        isOpen: false,
        status: `${count(added, 'client')} added from ${file.name}.`,
      });
    } catch (error) {
      return change({ source: undefined, error: `${file.name} was not loaded. ${toReason(error)}` });
    }
  };
  return { ...state, read, book, change, take, choose, reset: () => setState(start) };
}

interface Props {
  readonly of: ReturnType<typeof useImport>;
  readonly open: OpenList;
}

export function ImportForm({ of: importing, open }: Props) {
  const { source, year, book, error, change } = importing;
  const isEmpty = open.list.clients.length === 0;
  return (
    <section class="import terms card part" aria-label="Your export">
      <FilePicker
        file={source?.file}
        label="Choose a client list"
        hint="A spreadsheet with names, ZIP codes, incomes, ages and plans, or a saved copy"
        isPrimary={isEmpty && source === undefined}
        example={example}
        accepts=".json"
        onChoose={importing.choose}
      />
      <div class="fields">
        <Field for="year" label="Renew for the year">
          <input
            id="year"
            type="number"
            required
            min={minYear}
            max={maxYear}
            value={year}
            onInput={({ currentTarget }) => change({ year: currentTarget.value })}
          />
        </Field>
      </div>
      {error !== undefined && (
        <p role="alert" class="note banner">
          {error}
        </p>
      )}
      {!isEmpty && book !== undefined && <Preview of={importing} open={open} book={book} />}
      {!isEmpty && (
        <button class="link" type="button" onClick={() => change({ isOpen: false, source: undefined })}>
          {book === undefined ? 'Close' : 'Cancel'}
        </button>
      )}
      {source !== undefined && <Review of={importing} source={source} />}
    </section>
  );
}

function Review({ of: { read, change }, source }: Pick<Props, 'of'> & { readonly source: Source }) {
  if (read.value === undefined && !read.isOld) return <p role="alert">Enter a year with four digits.</p>;
  return (
    <ColumnReview
      of={{ ...read, value: read.value }}
      source={source}
      purpose="book"
      onChange={(source) => change({ source })}
    />
  );
}

function Preview({ of: importing, open, book }: Props & { readonly book: Book }) {
  const update = useMemo(() => importBook(open.list, book, findToday()), [open.list, book]);
  const parts = {
    Added: update.added.map(nameClient),
    Changed: update.changed.map(
      ({ client, facts }) =>
        `${nameClient(client)}: ${facts.join(', ')}${client.saved ? '. The household that you saved is still used.' : ''}`,
    ),
    'No longer in the file': update.missing.map(nameClient),
  };
  return (
    <div class="preview">
      <h2>{describeUpdate(update)}</h2>
      <p>Nobody is deleted. What is done, your notes and the households that you saved all stay.</p>
      {Object.entries(parts).map(
        ([title, lines]) =>
          lines.length > 0 && (
            <details key={title} open={lines.length <= 10}>
              <summary>
                {title}: {lines.length}
              </summary>
              <Long of={lines}>{(line, at) => <p key={at}>{line}</p>}</Long>
            </details>
          ),
      )}
      <button class="go" type="button" onClick={() => importing.take(book, describeUpdate(update))}>
        Apply the update
      </button>
    </div>
  );
}
