import { useState } from 'preact/hooks';
import { toReason, useLoaded } from '../../api.ts';
import { readOrg } from '../../organization.ts';
import { mayHave, readMe } from '../../session.ts';
import { Loaded, useTitle } from '../../ui/parts.tsx';
import { ConsolePage } from '../console/page.tsx';
import { focusOnce } from './focus-once.ts';
import { KeyForm } from './form.tsx';
import { KeyList } from './list.tsx';
import {
  type CreatedKey,
  listKeys,
  loadFieldTypes,
  resumeKey,
  revokeKey,
  type SearchKey,
} from './requests.ts';
import { Secret } from './secret.tsx';

const title = 'Search keys';
const text =
  'A key lets a web page or a partner search some of your plans, and see only some of their fields.';

function findObstacle(): string | undefined {
  if (!mayHave('plans:read') || !mayHave('plans:write'))
    return 'To manage search keys, your account must be allowed to read and write plans.';
  // Such an account sees all organizations' plans and fields, of which a key would show only one's.
  if (readMe().hasAllOrgs && readOrg() === undefined)
    return 'Each key belongs to one organization. Choose it in the account menu.';
  return undefined;
}

/** Lists, creates, revokes, and resumes an organization's search keys. */
export function KeysView() {
  useTitle(title);
  const obstacle = findObstacle();
  if (obstacle === undefined) return <Keys />;
  return (
    <ConsolePage title={title} text={text}>
      <p class="card part">{obstacle}</p>
    </ConsolePage>
  );
}

/** What is above the list. */
type Panel =
  { readonly kind: 'form' } | { readonly kind: 'secret'; readonly key: CreatedKey; readonly name: string };

interface Report {
  readonly text: string;
  readonly hasFailed: boolean;
}

function Keys() {
  const [panel, setPanel] = useState<Panel>();
  const [report, setReport] = useState<Report>();
  const [changeCount, setChangeCount] = useState(0);
  const keys = useLoaded(listKeys, `${changeCount}`);
  const reload = () => setChangeCount((last) => last + 1);
  const act = async (request: Promise<void>, done: string) => {
    setReport(undefined);
    try {
      await request;
      setReport({ text: done, hasFailed: false });
    } catch (error) {
      setReport({ text: toReason(error), hasFailed: true });
    }
    reload();
  };
  const revoke = ({ id, name }: SearchKey) => {
    if (confirm(`Revoke “${name}”? Whatever uses it stops working at once. You cannot undo this.`))
      void act(revokeKey(id), `“${name}” is revoked.`);
  };
  const resume = ({ id, name }: SearchKey) => {
    if (confirm(`Resume “${name}”? If it had been revoked, its former holder gets access again.`))
      void act(resumeKey(id), `“${name}” is resumed.`);
  };
  const open = (next: Panel | undefined) => {
    setPanel(next);
    setReport(undefined);
    // The button that had the focus goes with the panel.
    if (next === undefined) document.getElementById('new-key')?.focus();
  };
  const showSecret = (key: CreatedKey, name: string) => {
    open({ kind: 'secret', key, name });
    reload();
  };
  const newKey = (
    <button
      id="new-key"
      type="button"
      aria-disabled={panel !== undefined}
      onClick={() => panel ?? open({ kind: 'form' })}
    >
      New key
    </button>
  );
  return (
    <ConsolePage title={title} text={text} actions={newKey}>
      {panel?.kind === 'form' && <NewKey onCreated={showSecret} onCancel={() => open(undefined)} />}
      {panel?.kind === 'secret' && <Secret of={panel.key} name={panel.name} onDone={() => open(undefined)} />}
      {report && (
        <p
          class={report.hasFailed ? 'card part note' : 'card part'}
          role={report.hasFailed ? 'alert' : 'status'}
          tabIndex={-1}
          ref={focusOnce}
        >
          {report.text}
        </p>
      )}
      <Loaded of={keys}>
        {(found) =>
          !(keys.isOld && found.length === 0) && <KeyList keys={found} onRevoke={revoke} onResume={resume} />
        }
      </Loaded>
    </ConsolePage>
  );
}

function NewKey(props: Omit<Parameters<typeof KeyForm>[0], 'types'>) {
  const types = useLoaded(loadFieldTypes, '');
  return <Loaded of={types}>{(found) => <KeyForm types={found} {...props} />}</Loaded>;
}
