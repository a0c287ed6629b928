import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { navigate, toHref } from '../../navigation/location.ts';
import { type Draft, emptyDraft, isDirty } from './edits.ts';

const mayLeave = () => confirm('Leave this plan? Your changes are not saved.');

/**
 * The Back button cannot be canceled, so a user who chooses to stay is sent to the plan again. This holds their draft
 * meanwhile.
 */
const waiting = new Map<string, Draft>();

/** Keeps a plan's edits, and asks before a link, Back, a reload or closing the tab would lose them. */
export function useDraft(objectId: string) {
  const [draft, setDraft] = useState(waiting.get(objectId) ?? emptyDraft);
  const atStake = useRef(draft);
  atStake.current = draft;
  useLayoutEffect(() => {
    waiting.clear();
    const href = toHref({});
    const ended = new AbortController();
    // Before the page's own navigation sees the click.
    const options = { capture: true, signal: ended.signal };
    const onClick = (event: MouseEvent) => {
      const isLink = event.target instanceof Element && event.target.closest('a[href^="#"]') !== null;
      if (!isDirty(atStake.current) || !isLink || event.ctrlKey || event.metaKey || event.shiftKey) return;
      if (mayLeave()) atStake.current = emptyDraft;
      else {
        event.preventDefault();
        event.stopPropagation();
      }
    };
    addEventListener('click', onClick, options);
    addEventListener('beforeunload', (event) => isDirty(atStake.current) && event.preventDefault(), options);
    return () => {
      ended.abort();
      if (!isDirty(atStake.current) || mayLeave()) return;
      waiting.set(objectId, atStake.current);
      setTimeout(() => navigate(href));
    };
  }, []);
  return [draft, setDraft] as const;
}
