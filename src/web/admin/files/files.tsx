import { useLayoutEffect, useState } from 'preact/hooks';
import { count } from '../../../lib/count.ts';
import type { Query } from '../../address/query.ts';
import { listPlans, useLoaded } from '../../api.ts';
import { useHousehold } from '../../household.ts';
import { forgetToken } from '../../session.ts';
import { Long } from '../../ui/long.tsx';
import { Link, Loaded, useTitle } from '../../ui/parts.tsx';
import { listFilters, readSearch, readWords } from '../search/search.ts';
import { Review } from './review.tsx';
import { check, download, type FilesState, isSaving, useFiles } from './session.ts';

/** Previews and applies an import, and exports lists as workbooks that can be imported again. */
export function Files({ query }: { readonly query: Query }) {
  const state = useFiles();
  useTitle('Files');
  const [isOver, setOver] = useState(false);
  useLayoutEffect(() => {
    // Accepts drops anywhere on the page. Otherwise, the browser would open a file dropped beside the target, and leave the
    // page.
    window.ondragover = (event) => {
      event.preventDefault();
      setOver(true);
    };
    window.ondragleave = ({ relatedTarget }) => {
      if (relatedTarget === null) setOver(false);
    };
    window.ondrop = (event) => {
      event.preventDefault();
      setOver(false);
      check([...(event.dataTransfer?.files ?? [])]);
    };
    return () => {
      window.ondragover = window.ondragleave = window.ondrop = null;
    };
  }, []);
  const { files, checked } = state;
  return (
    <>
      <div class="head">
        <h1>{toTitle(state)}</h1>
        <p role="status">{toStatus(state)}</p>
      </div>
      <Failure state={state} />
      <div class="drop card row">
        <span>
          {files.length === 0 ? (
            'A workbook, a CSV table, or CMS Public Use Files'
          ) : (
            <b>{files.map(({ name }) => name).join(', ')}</b>
          )}
        </span>
        <span class="push soft wide">
          {isOver ? 'Drop to check the files' : 'Drop files on the page, or'}
        </span>
        <label class="button">
          Choose files{' '}
          <input
            class="hide"
            type="file"
            multiple
            accept=".xlsx,.csv,.tsv,.txt,.gz,.zip"
            disabled={isSaving(state)}
            onChange={({ currentTarget }) => {
              check([...(currentTarget.files ?? [])]);
              // So that the same file can be chosen again.
              currentTarget.value = '';
            }}
          />
        </label>
      </div>
      {checked !== undefined && <Review checked={checked} state={state} />}
      <Download query={query} state={state} />
    </>
  );
}

function toTitle({ doing, checked, saved, isUndone }: FilesState): string {
  if (doing === 'check') return 'Reading the file';
  if (checked === undefined) return 'Update plans from a file';
  if (saved !== undefined && doing === undefined)
    return `${count(saved.saved, 'plan')} ${isUndone ? 'undone' : 'saved'}`;
  if (checked.writes === 0)
    return checked.declarations.length === 0 ? 'Nothing would change' : 'No plan would change';
  const added = checked.plans.filter(({ kind }) => kind === 'new').length;
  const withdrawn = checked.plans.filter(({ kind }) => kind === 'deleted').length;
  const changed = checked.writes - added - withdrawn;
  const parts = [
    changed > 0 && `${count(changed, 'plan')} would change`,
    added > 0 && `${count(added, 'plan')} would be added`,
    withdrawn > 0 && `${count(withdrawn, 'plan')} would be withdrawn`,
  ];
  return parts.filter(Boolean).join(', ');
}

function toStatus({ doing, progress = 0, checked, saved, error }: FilesState): string {
  if (doing === 'check') return `${count(progress, 'plan')} checked so far.`;
  if (doing === 'download') return `${count(progress, 'plan')} loaded so far.`;
  if (doing === 'undo') return `${count(progress, 'plan')} undone so far.`;
  if (doing === 'save') return `Saving: ${progress} of ${count(checked?.writes ?? 0, 'plan')}.`;
  if (checked === undefined) return 'You can review the changes before anything is saved.';
  if (saved === undefined) return `Unchanged: ${count(checked.unchanged, 'plan')}.`;
  const refused =
    saved.refused.length > 0 ? `Not saved: ${count(saved.refused.length, 'plan')} (see below). ` : '';
  // After an error, some of the remaining plans may have been saved anyway.
  const most = error === undefined ? '' : 'at most ';
  if (saved.left > 0) return `${refused}Remaining: ${most}${count(saved.left, 'plan')}.`;
  return refused + (saved.isComplete ? 'All done.' : 'The market is not declared yet.');
}

function Failure({ state: { error, isSignedOut, saved } }: { readonly state: FilesState }) {
  if (error === undefined && (saved?.refused.length ?? 0) === 0) return null;
  return (
    <section class="card part note" role="alert">
      {error !== undefined && <p>{error}</p>}
      {isSignedOut && (
        <p>
          Sign in and choose the file again. Saved changes are kept, and you will see what remains.{' '}
          <button type="button" onClick={forgetToken}>
            Sign in again
          </button>
        </p>
      )}
      <ul>
        {saved?.refused.map(({ label, reason }) => (
          <li key={label}>
            <b>{label}</b> {reason}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Offers the list, comparison or plan that the user came from as a workbook. */
function Download({ query, state }: { readonly query: Query; readonly state: FilesState }) {
  const { place } = useHousehold(query);
  const filters = listFilters(query, readWords(query)).map(({ text }) => text);
  const ids = query.getAll('plan');
  const words = [...ids, readWords(query), place, ...filters].filter(Boolean).join(', ');
  const search = words === '' ? {} : ids.length > 0 ? { objectId: ids } : readSearch(query);
  const parameters = Object.entries(search).flatMap(([name, value]) =>
    [value].flat().map((each) => [name, `${each}`]),
  );
  const list = `${new URLSearchParams(parameters)}`;
  const found = useLoaded((signal) => listPlans({ ...search, include: ['total'], limit: 1 }, signal), list);
  return (
    <section class="card part" aria-labelledby="download">
      <h2 id="download">Download plans to edit</h2>
      <p>
        {words === '' ? 'All plans' : `The plans in your list: ${words}`}.{' '}
        {words !== '' && <a href="#view=files">All plans</a>}{' '}
        <Link to={{ view: '', list: 'all' }}>Choose others</Link>
      </p>
      <Loaded of={found}>
        {({ total = 0 }) => (
          <button
            type="button"
            disabled={total === 0 || state.doing !== undefined}
            onClick={() => download(list)}
          >
            Download {count(total, 'plan')}
          </button>
        )}
      </Loaded>
      {state.downloaded !== undefined && state.downloaded.left.length > 0 && (
        <>
          <p>These plans do not fit in a table and were left out of the file:</p>
          <ul>
            <Long of={state.downloaded.left}>{(text) => <li key={text}>{text}</li>}</Long>
          </ul>
        </>
      )}
    </section>
  );
}
