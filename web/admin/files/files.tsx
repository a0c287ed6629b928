import { useLayoutEffect, useState } from 'preact/hooks';
import { hasQuotes } from '#add-on/installed.ts';
import type { Query } from '../../address/query.ts';
import { useLoaded } from '../../api.ts';
import { nameOrg } from '../../organization.ts';
import { hasInsurance } from '../../site.ts';
import { AskEncoding } from '../../ui/ask-encoding.tsx';
import { useTitle } from '../../ui/parts.tsx';
import { HistoryLag } from '../console/lag.tsx';
import { ConsolePage } from '../console/page.tsx';
import { loadCatalog } from '../search/catalog.ts';
import { ConfirmColumns } from './columns/confirm-columns.tsx';
import { CompleteYear } from './complete-year.tsx';
import { Download } from './download.tsx';
import { PlanLink } from './plan-parts.tsx';
import { Review } from './review.tsx';
import { check, chooseColumns, chooseEncoding, type FilesState, isSaving, useFiles } from './session.ts';
import { toStatus, toTitle } from './status.ts';

const acceptedFiles = hasQuotes
  ? 'Your own spreadsheet, a downloaded workbook, plans in JSON, or CMS Public Use Files'
  : 'Your own spreadsheet, a downloaded workbook, or plans in JSON';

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
  const catalog = useLoaded(loadCatalog, `${state.saved?.isComplete}`).value;
  const { files, checked, unconfirmed } = state;
  const isUnsaved =
    !isSaving(state) && (state.saved === undefined || (state.isUndone && state.saved.isComplete));
  const mayChangeColumns = checked?.columns !== undefined && state.doing === undefined && isUnsaved;
  const encodings = isUnsaved ? [state.rules.encodings ?? [], state.encodingQuestion ?? []].flat() : [];
  return (
    <ConsolePage title={toTitle(state)} text={toStatus(state)} isLive>
      <Failure state={state} />
      {state.saved !== undefined && <HistoryLag step={`${state.doing}`} />}
      <Destination org={nameOrg(state.rules.org)} />
      <div class="drop card row">
        <span>{files.length === 0 ? acceptedFiles : <b>{files.map(({ name }) => name).join(', ')}</b>}</span>
        {mayChangeColumns && (
          <button type="button" class="link" onClick={() => chooseColumns()}>
            Change columns
          </button>
        )}
        <span class="push soft wide">
          {isOver ? 'Drop to check the files' : 'Drop files on the page, or'}
        </span>
        <label class="button">
          Choose files{' '}
          <input
            class="hide"
            type="file"
            multiple
            accept=".xlsx,.csv,.tsv,.txt,.json,.ndjson,.gz,.zip"
            disabled={isSaving(state)}
            onChange={({ currentTarget }) => {
              check([...(currentTarget.files ?? [])]);
              // So that the same file can be chosen again.
              currentTarget.value = '';
            }}
          />
        </label>
      </div>
      {encodings.map((choice) => (
        <AskEncoding
          key={choice.file}
          of={choice}
          onChoose={(encoding) => chooseEncoding(choice, encoding)}
        />
      ))}
      {unconfirmed !== undefined && <ConfirmColumns sheets={unconfirmed} state={state} />}
      {checked !== undefined && <Review checked={checked} state={state} />}
      {(unconfirmed ?? state.encodingQuestion) === undefined && catalog !== undefined && (
        <div class="file-jobs">
          <Download
            query={query}
            catalog={catalog}
            changes={`${state.saved?.isComplete} ${state.isUndone}`}
          />
          {hasInsurance && catalog.mayHaveMarkets && <CompleteYear state={state} />}
        </div>
      )}
    </ConsolePage>
  );
}

function Failure({ state: { error, isSignedOut, saved, mayBeCatalog } }: { readonly state: FilesState }) {
  if (error === undefined && (saved?.refused.length ?? 0) === 0) return null;
  return (
    <section class="card part note" role="alert">
      {error !== undefined && <p>{error}</p>}
      {mayBeCatalog && (
        <button type="button" onClick={() => chooseColumns({ isCatalog: true })}>
          Read it as one row per plan
        </button>
      )}
      {isSignedOut && <p>Try again, and sign in when you are asked. Saved changes are kept.</p>}
      <ul>
        {saved?.refused.map(({ objectId, name, reason }) => (
          <li key={objectId}>
            <PlanLink objectId={objectId} name={name} /> {reason}
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Tells those who see all organizations which one gets the import. */
function Destination({ org }: { readonly org: string | undefined }) {
  if (org === undefined) return null;
  return (
    <p class="card part">
      This import is for <b translate={false}>{org}</b>. For another organization, choose it in the account
      menu, and then choose the files again.
    </p>
  );
}
