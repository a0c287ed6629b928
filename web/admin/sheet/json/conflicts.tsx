import { touches } from '../../../../files/change-sets/authors.ts';
import { Long } from '../../../ui/long.tsx';
import { Author } from '../author.tsx';
import type { Editor } from '../editor.ts';
import { settleJson } from './draft.ts';

const show = (value: unknown): string => JSON.stringify(value) ?? 'removed';

export function JsonConflicts({ editor }: { readonly editor: Editor }) {
  const { draft, plans, jsonOutcome, change } = editor;
  const { json } = draft;
  if (json === undefined || !jsonOutcome?.conflicts.length) return null;
  const settle = (keepsMine: boolean) =>
    change(() => ({ ...draft, json: settleJson(json, plans, keepsMine) }));
  return (
    <div class="row report failed">
      <div role="alert">
        The same values were changed while you were editing. Nothing is saved yet.
        <Long of={jsonOutcome.conflicts}>
          {({ path, mine, theirs }) => (
            <p key={path}>
              <b>{path}</b>:{' '}
              <Author key={show(theirs)} objectId={json.objectId} isSought={(each) => touches(each, path)} />{' '}
              has {show(theirs)}, and yours is {show(mine)}.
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
