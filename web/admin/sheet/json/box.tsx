import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Writes } from '../use-writes.tsx';
import { keepUncorrected, listFaults } from './faults.ts';
import { type Fault, locateIn, type Mistake } from './text.ts';

const minRows = 14;
const maxMistakes = 20;

interface Refusal {
  readonly text: string;
  readonly faults: readonly Fault[];
}

/** Returns the text that the API has refused, and why. It stays while the user corrects one fault after another. */
function useRefusal({ report, isBusy }: Writes, text: string, isEdited: boolean): Refusal | undefined {
  const [refusal, setRefusal] = useState<Refusal>();
  useLayoutEffect(() => {
    if (isBusy || !isEdited) setRefusal(undefined);
    else if (report?.outcome === 'refused') setRefusal({ text, faults: listFaults(report.error) });
  }, [report, isBusy, isEdited]);
  return refusal;
}

/** A plan's text with line numbers. Each mistake marks its line, and leads to it. */
export function JsonBox(props: {
  readonly text: string;
  readonly mistake: Mistake | undefined;
  readonly writes: Writes;
  readonly isEdited: boolean;
  readonly isReadOnly: boolean;
  readonly onInput: (text: string) => void;
}) {
  const { text, mistake } = props;
  const refusal = useRefusal(props.writes, text, props.isEdited);
  const faults = useMemo(
    () => (refusal ? keepUncorrected(refusal.faults, refusal.text, text) : []),
    [refusal, text],
  );
  const mistakes = useMemo(() => {
    if (mistake !== undefined) return [mistake];
    return faults.length === 0 ? [] : faults.slice(0, maxMistakes).map(locateIn(text));
  }, [text, mistake, faults]);
  const lines = text.split('\n').length;
  const numbers = useMemo(() => Array.from({ length: lines }, (_, at) => at + 1).join('\n'), [lines]);
  const box = useRef<HTMLDivElement>(null);
  const list = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => {
    if (faults.length > 0) list.current?.scrollIntoView({ block: 'nearest' });
  }, [refusal]);
  const goTo = ({ offset, length }: Mistake, at: number) => {
    const input = box.current?.querySelector('textarea');
    input?.setSelectionRange(offset, offset + length);
    input?.focus({ preventScroll: true });
    box.current?.querySelectorAll('mark')[at]?.scrollIntoView({ block: 'center' });
  };
  return (
    <div class="json">
      <div class="json-text" ref={box} translate={false}>
        {mistakes.map(({ line, message }) => (
          <mark key={message} style={{ '--at': `${line - 1}` }} />
        ))}
        <pre aria-hidden="true">{numbers}</pre>
        <textarea
          aria-label="JSON"
          aria-invalid={mistakes.length > 0}
          wrap="off"
          // One more, for a horizontal scroll bar.
          rows={Math.max(lines + 1, minRows)}
          spellcheck={false}
          autocapitalize="off"
          readOnly={props.isReadOnly}
          value={text}
          onInput={({ currentTarget }) => props.onInput(currentTarget.value)}
        />
      </div>
      <ul ref={list} aria-label="Errors" aria-live="polite">
        {mistakes.map((each, at) => (
          <li key={each.message}>
            <button type="button" class="link" onClick={() => goTo(each, at)}>
              Line {each.line}
            </button>
            : {each.message}
          </li>
        ))}
        {faults.length > maxMistakes && <li>And {faults.length - maxMistakes} more.</li>}
      </ul>
    </div>
  );
}
