import { touches } from '../../../../files/change-sets/authors.ts';
import { Long } from '../../../ui/long.tsx';
import { Author } from '../author.tsx';
import type { Editor } from '../editor.ts';
import { describeConflict, settleJson } from './draft.ts';

export function JsonConflicts({ editor }: { readonly editor: Editor }) {
  const { draft, plans, jsonOutcome, change } = editor;
  const { json } = draft;
  const stored = plans.find(({ objectId }) => objectId === json?.objectId);
  if (json === undefined || stored === undefined || !jsonOutcome?.conflicts.length) return null;
  const lines = jsonOutcome.conflicts.flatMap((conflict) =>
    describeConflict(conflict, stored).map((line) => ({ ...conflict, ...line })),
  );
  const settle = (keepsMine: boolean) =>
    change(() => ({ ...draft, json: settleJson(json, plans, keepsMine) }));
  return (
    <div class="row report failed">
      <div role="alert">
        The same values were changed while you were editing. Nothing is saved yet.
        <Long of={lines}>
          {({
            path,
            theirs,
            name,
            from = theirs === undefined ? 'removed it' : 'changed it',
            to = 'different',
          }) => (
            <p key={`${path} ${name} ${from}`}>
              <b>{name}</b>: <Author objectId={json.objectId} isSought={(each) => touches(each, path)} /> has{' '}
              {from}, and yours is {to}.
            </p>
          )}
        </Long>
      </div>
      <button type="button" onClick={() => settle(false)}>
        Keep theirs
      </button>
      <button type="button" onClick={() => settle(true)}>
        Keep mine
      </button>
    </div>
  );
}
