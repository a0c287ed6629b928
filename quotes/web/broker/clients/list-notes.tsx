/** What a broker must know or decide about the list itself. */
import { useState } from 'preact/hooks';
import { count } from '../../../../src/lib/count.ts';
import { parseQuery } from '../../../../web/address/query.ts';
import { toHref } from '../../../../web/navigation/location.ts';
import { Long } from '../../../../web/ui/long.tsx';
import { saveFile } from '../../../../web/ui/worker/ask.ts';
import { markTabWork } from '../../tab-work.ts';
import { Note } from '../../ui/note.tsx';
import { keepMissing, removeClients } from './changes.ts';
import { listDoubts } from './doubts.ts';
import { type ClientList, writeList } from './list.ts';
import { hasTabWork, isForAccount, type OpenList } from './use-list.ts';

interface Props {
  readonly open: OpenList;
}

export function Action({ text, onClick }: { readonly text: string; readonly onClick: () => unknown }) {
  return (
    <button class="link" type="button" onClick={onClick}>
      {text}
    </button>
  );
}

export function DownloadCopy({ list }: { readonly list: ClientList }) {
  const save = () => {
    saveFile(new Blob([writeList(list)], { type: 'application/json' }), 'clients.json');
    markTabWork(false);
  };
  return <Action text="Download a copy" onClick={save} />;
}

export function Forget({ open, onForgotten }: Props & { readonly onForgotten?: () => void }) {
  const forget = () => {
    if (!confirm('Delete all clients and your notes from this browser? This cannot be undone.')) return;
    open.act((store) => store.forget());
    onForgotten?.();
  };
  return <Action text="Forget the list" onClick={forget} />;
}

export function StorageFault({ open }: Props) {
  if (open.fault === undefined) return null;
  return (
    <div role="alert" class="screen">
      <Note isWarning text={`Your changes are not saved, and a reload loses them. ${open.fault}`}>
        {open.list.clients.length > 0 ? <DownloadCopy list={open.list} /> : <Forget open={open} />}
      </Note>
    </div>
  );
}

export const keepingRisk = isForAccount
  ? 'Other accounts don’t see it, but it is stored on this computer without encryption.'
  : 'Anyone who uses this browser can then see it.';

const keep = (open: OpenList) => open.change((list) => list, true);

export function KeepNote({ open }: Props) {
  if (open.isKept || open.fault !== undefined) return null;
  return (
    <Note text={`This list is gone when you close this tab or sign out, unless you keep it. ${keepingRisk}`}>
      <Action text="Keep it in this browser" onClick={() => keep(open)} />
    </Note>
  );
}

/** The answer "only in this tab" holds until the page is loaded again. */
let hasDeclined = false;

/**
 * Asks at the broker's first edit whether to keep the list. It is pinned to the window, so that it neither moves the field
 * in which they are typing nor takes the focus.
 */
export function KeepQuestion({ open }: Props) {
  const [, setDeclined] = useState(hasDeclined);
  if (hasDeclined || open.fault !== undefined || !hasTabWork(open)) return null;
  const decline = () => {
    hasDeclined = true;
    setDeclined(true);
  };
  return (
    <div role="alert" class="keep-question screen">
      <Note
        isWarning
        text={`Keep your work after this tab closes? The list may hold notes on health. ${keepingRisk}`}
      >
        <span class="row">
          <button type="button" onClick={() => keep(open)}>
            Yes, keep it
          </button>
          <button type="button" onClick={decline}>
            No, only in this tab
          </button>
        </span>
      </Note>
    </div>
  );
}

export function NewYear({ open, planYear }: Props & { readonly planYear: number | undefined }) {
  if (planYear === undefined) return null;
  return (
    <Note
      text={`This list is for ${open.list.planYear}. In a new year, everyone is older, nobody is done, and a new export must say which plans they have.`}
    >
      <Action text={`Start ${planYear}`} onClick={() => open.change((list) => ({ ...list, planYear }))} />
    </Note>
  );
}

export function MissingClients({ open }: Props) {
  // Whoever may be in the file under another name must not be deleted with their notes.
  const inDoubt = new Set(listDoubts(open.list).flatMap(({ known, added }) => [known, added]));
  const missing = open.list.clients.filter((client) => client.isMissing && !inDoubt.has(client));
  if (missing.length === 0) return null;
  const keys = new Set(missing.map(({ key }) => key));
  const remove = () =>
    confirm(`Delete ${count(keys.size, 'client')} and your notes on them?`) &&
    open.change((list) => removeClients(list, ({ key, isMissing }) => isMissing && keys.has(key)));
  return (
    <Note
      text={`${count(missing.length, 'client is', 'clients are')} no longer in your export. They are marked in the list.`}
    >
      <Action text="Keep them" onClick={() => open.change((list) => keepMissing(list, keys))} />{' '}
      <Action text="Delete them" onClick={remove} />
    </Note>
  );
}

export function EarlierClients({ open: { earlier, act } }: Props) {
  if (earlier === undefined) return null;
  const remove = () =>
    confirm('Delete the clients of that other list? This cannot be undone.') &&
    act((store) => store.deleteEarlier());
  if (earlier === 'damaged')
    return (
      <Note isWarning text="Another list in this browser is damaged, and cannot be opened.">
        <Action text="Delete these" onClick={remove} />
      </Note>
    );
  return (
    <Note
      text={
        isForAccount
          ? `This browser has a list of ${count(earlier.clients.length, 'client')} that belongs to no account. If it is yours, move it here. If it was kept in this browser, this whole list then is.`
          : `An earlier version saved ${count(earlier.clients.length, 'client')} for all sites of this host. Moving them here keeps this whole list in this browser.`
      }
    >
      <Action text="Move to this list" onClick={() => act((store) => store.moveEarlier())} />{' '}
      <Action text="Delete these" onClick={remove} />
      <p class="row">
        <Long of={isForAccount ? [] : earlier.clients}>
          {({ key, name, saved }) => (
            <a key={key} href={toHref({}, parseQuery(saved?.query))}>
              {name}
            </a>
          )}
        </Long>
      </p>
    </Note>
  );
}
