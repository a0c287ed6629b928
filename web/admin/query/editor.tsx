import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { hasRequestLine } from '../../../src/lib/kibana-console.ts';
import { baseUrl, toReason } from '../../api.ts';
import { readOrg } from '../../organization.ts';
import { toCurl } from './curl.ts';
import { readSearch } from './read-search.ts';
import { toPlanSearch, toRequest } from './routes.ts';

const hint = 'Ctrl+Enter runs JSON, or the Kibana request at the cursor.';

export function Editor(props: {
  readonly text: string;
  /** The search that has run, if it was referred to the search for plans. */
  readonly referred?: string | undefined;
  readonly onInput: (text: string) => void;
  readonly onRun: (cursor: number) => void;
}) {
  const { text, referred, onInput, onRun } = props;
  const [status, setStatus] = useState(hint);
  useLayoutEffect(() => setStatus(hint), [text]);
  const input = useRef<HTMLTextAreaElement>(null);
  const findCursor = () => input.current?.selectionStart ?? 0;
  const readRequest = () => {
    const search = readSearch(text, findCursor());
    return toRequest(search === referred ? toPlanSearch(search) : search);
  };
  const copy = async () => {
    const { path, body } = readRequest();
    const command = toCurl(baseUrl, body, path, readOrg());
    try {
      await navigator.clipboard.writeText(command);
      setStatus('Copied. Set $TOKEN before you run it.');
    } catch {
      setStatus('Not copied: the browser does not allow it on this page.');
    }
  };
  return (
    <section aria-label="Request">
      <div class="toolbar">
        {hasRequestLine(text) || referred !== undefined ? (
          <h2>Request</h2>
        ) : (
          <code>
            <b>POST</b> /v1/search
          </code>
        )}
        <button
          type="button"
          class="plain push"
          onClick={() => copy().catch((error) => setStatus(`Not copied. ${toReason(error)}`))}
        >
          Copy as curl
        </button>
        <button type="button" class="go" onClick={() => onRun(findCursor())}>
          Run
        </button>
      </div>
      <textarea
        ref={input}
        aria-label="Query"
        spellcheck={false}
        autocapitalize="off"
        value={text}
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
        onKeyDown={({ key, ctrlKey, metaKey }) => {
          if (key === 'Enter' && (ctrlKey || metaKey)) onRun(findCursor());
        }}
      />
      <div class="toolbar">
        <small role="status">{status}</small>
      </div>
    </section>
  );
}
