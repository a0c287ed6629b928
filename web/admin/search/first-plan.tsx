import { hasQuotes } from '#add-on/installed.ts';
import { mayHave } from '../../session.ts';
import { Link } from '../../ui/parts.tsx';

/** Takes the place of the list while an organization has no plans at all, so that no filter is to blame. */
export function FirstPlan() {
  return (
    <div class="empty">
      <h2>No plans yet</h2>
      {mayHave('plans:write') ? (
        <>
          <p class="soft">
            Enter a plan or paste its JSON, or import{' '}
            {hasQuotes ? 'a workbook, a CSV file, or CMS Public Use Files' : 'a workbook or a CSV file'}.
          </p>
          <p class="row">
            <Link class="button go" to={{ view: 'sheet' }}>
              Add your first plan
            </Link>
            <Link class="button" to={{ view: 'files' }}>
              Import a file
            </Link>
          </p>
        </>
      ) : (
        <p class="soft">
          Your account can only read plans. Ask someone who can edit them to add the first one.
        </p>
      )}
    </div>
  );
}
