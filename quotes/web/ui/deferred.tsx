import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** Only phones defer. A wide screen shows more at once, and is seldom slow. */
const phone = matchMedia('screen and (max-width: 60rem)');

/** The events after which the content must be shown at once. */
const revealEvents = ['scroll', 'keydown', 'beforeprint'];

/**
 * Content that a phone renders after its first screen. Whenever `of` changes, it keeps its elements and its height, and the
 * browser skips it until loading has ended and a frame has been drawn. It does not wait if it is visible or in use.
 */
export function Deferred(props: {
  readonly of: string;
  readonly isBusy: boolean;
  /** Whether its first content must be there at once. */
  readonly isUrgent: boolean;
  readonly children: ComponentChildren;
}) {
  const { of, isBusy } = props;
  const element = useRef<HTMLDivElement>(null);
  const kept = useRef<ComponentChildren>(null);
  const [due, setDue] = useState(props.isUrgent ? of : undefined);
  const isDue = due === of;
  // While the focus moves to a button of a sheet, nothing has it. Hiding the sheet then would swallow the tap.
  const isInUse =
    element.current?.contains(document.activeElement) || element.current?.querySelector('dialog[open]');
  const isWaiting = !isDue && phone.matches && !isInUse;
  if (!isWaiting) kept.current = props.children;
  useLayoutEffect(() => {
    if (isDue) return;
    const show = () => setDue(of);
    if (!isWaiting) return show();
    let timer: ReturnType<typeof setTimeout> | undefined;
    // The timeout lets events from the first frame, such as a tap, run first.
    const showSoon = () => {
      timer = setTimeout(show);
    };
    // Measuring here is free: the callback runs just before the frame, which needs the layout anyway.
    let frame = requestAnimationFrame(() => {
      if ((element.current?.getBoundingClientRect().top ?? 0) < innerHeight) show();
      else if (!isBusy) frame = requestAnimationFrame(showSoon);
    });
    for (const type of revealEvents) addEventListener(type, show);
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      for (const type of revealEvents) removeEventListener(type, show);
    };
  }, [of, isBusy, isDue, isWaiting]);
  return (
    <div ref={element} class="later" aria-busy={isWaiting}>
      {kept.current}
    </div>
  );
}
