import { useState } from 'preact/hooks';
import { addSaved, type Correction, ignore } from '../../../../files/columns/corrections.ts';
import type { ReviewedColumn } from '../../../../files/columns/review.ts';
import type { CatalogReview } from '../../../../files/plans/catalog/review-types.ts';
import { count } from '../../../../src/lib/count.ts';
import { ColumnTable } from '../../../ui/columns/column-table.tsx';
import { saveFile } from '../../../ui/worker/ask.ts';
import { chooseColumns, correctColumns, type FilesState } from '../session.ts';
import { Meaning } from './meaning.tsx';
import { Defaults, Questions } from './questions.tsx';

/** Each column has a menu with over 100 entries, and a sheet may have 2,000 columns. */
const columnsAtOnce = 200;

/** The source `layout` is a meaning that was saved for similar headers. */
const lacksSavedColumns = ({ usesSaved, hasOwnHeaders, columns }: CatalogReview): boolean =>
  !usesSaved && !hasOwnHeaders && columns.every(({ source }) => source !== 'layout');

/** The step before the review of a company's own sheet. */
export function ConfirmColumns({
  sheets,
  state: { rules, doing },
}: {
  readonly sheets: readonly CatalogReview[];
  readonly state: FilesState;
}) {
  const open = sheets.flatMap(({ questions }) => questions).filter(({ isOptional }) => !isOptional);
  const isBusy = doing !== undefined;
  const given = rules.choices?.given ?? [];
  const accept = () => {
    chooseColumns({ isAccepted: true });
    // Both the review and any open questions are at the top.
    scrollTo(0, 0);
  };
  const download = () =>
    saveFile(new Blob([JSON.stringify(sheets.reduce(addSaved, []), undefined, 2)]), 'columns.json');
  return (
    <>
      {sheets.some(lacksSavedColumns) && (
        <div class="card part">
          This browser has no saved columns for this sheet. If a colleague has imported it before, drop their{' '}
          <b>columns.json</b> together with the sheet, so that it is read the same way. They can download that
          file in this step.
        </div>
      )}
      {sheets.map((sheet) => (
        <section key={sheet.file} class="cards plan-columns" aria-label={sheet.file} aria-busy={isBusy}>
          <Summary sheet={sheet} org={rules.org} />
          <Questions of={sheet} />
          <Columns sheet={sheet} given={given} />
        </section>
      ))}
      <section class="bar card row" aria-label="Confirm">
        <span role="status">
          {open.length > 0
            ? `Answer ${count(open.length, 'question')} first.`
            : 'Next, you review what would change.'}
        </span>
        {/* A saved meaning counts as an answer, so none is handed on while it is in question. */}
        {open.length === 0 && (
          <button type="button" class="link" disabled={isBusy} onClick={download}>
            Download columns.json
          </button>
        )}
        {(given.length > 0 || sheets.some(({ usesSaved }) => usesSaved)) && (
          <button type="button" class="link" onClick={() => chooseColumns({ given: [], saved: [] })}>
            Start over
          </button>
        )}
        <button type="button" class="go push" onClick={accept}>
          Use these columns
        </button>
      </section>
    </>
  );
}

function Summary({
  sheet,
  org = 'ORG',
}: {
  readonly sheet: CatalogReview;
  readonly org: string | undefined;
}) {
  const { file, rowCount, columns, firstId, warnings } = sheet;
  return (
    <div class="card part">
      <h2>
        {file} has {count(rowCount, 'row')} and {count(columns.length, 'column')}
      </h2>
      {firstId !== undefined && (
        <p>
          The first plan’s ID is <b>{firstId.replace(/^ORG(?=:)/, () => org)}</b>.
        </p>
      )}
      <ul class="soft">
        {warnings.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <Defaults of={sheet} />
    </div>
  );
}

function Columns({ sheet, given }: { readonly sheet: CatalogReview; readonly given: readonly Correction[] }) {
  const [shown, setShown] = useState(columnsAtOnce);
  const columns = sheet.columns.slice(0, shown).map((column): ReviewedColumn => {
    const question = sheet.questions.find((each) => !each.isOptional && each.headers.includes(column.header));
    // A choice shows at once, while the sheet is still being read with it.
    const chosen = given.find(({ header, value }) => header === column.header && value === undefined);
    return {
      ...column,
      meaning: (chosen ?? column).meaning,
      question: question && { text: question.text, suggestion: undefined },
    };
  });
  return (
    <>
      <ColumnTable columns={columns} correct={correctColumns}>
        {({ header, meaning = ignore }) => <Meaning header={header} meaning={meaning} />}
      </ColumnTable>
      {sheet.columns.length > shown && (
        <button type="button" onClick={() => setShown(shown + columnsAtOnce)}>
          Show more ({count(sheet.columns.length, 'column')} in all)
        </button>
      )}
    </>
  );
}
