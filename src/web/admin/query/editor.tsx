import { useLayoutEffect, useState } from 'preact/hooks';
import { baseUrl } from '../../api.ts';
import { toCurl } from './curl.ts';

const hint = 'Ctrl+Enter runs the query.';

export function Editor(props: {
  readonly text: string;
  readonly onInput: (text: string) => void;
  readonly onRun: () => void;
}) {
  const { text, onInput, onRun } = props;
  const [status, setStatus] = useState(hint);
  useLayoutEffect(() => setStatus(hint), [text]);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(toCurl(baseUrl, text));
      setStatus('Copied. Set $TOKEN before you run it.');
    } catch {
      setStatus('Not copied: the browser does not allow it on this page.');
    }
  };
  return (
    <section aria-label="Request">
      <div class="toolbar">
        <code>
          <b>POST</b> /v1/search
        </code>
        <button type="button" class="plain push" onClick={copy}>
          Copy as curl
        </button>
        <button type="button" class="go" onClick={onRun}>
          Run
        </button>
      </div>
      <textarea
        aria-label="Query"
        spellcheck={false}
        autocapitalize="off"
        value={text}
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
        onKeyDown={({ key, ctrlKey, metaKey }) => {
          if (key === 'Enter' && (ctrlKey || metaKey)) onRun();
        }}
      />
      <div class="toolbar">
        <small role="status">{status}</small>
      </div>
    </section>
  );
}
