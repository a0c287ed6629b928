import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';

/** A wide screen has room for more than the first part, and is seldom slow. */
const phone = matchMedia('screen and (max-width: 60rem)');

/** After these, somebody may need the content. */
const needs = ['scroll', 'keydown', 'beforeprint'];

/**
 * Content that a phone draws after its first screen. With each new `of`, it keeps its elements and its height, and the
 * browser skips it, until it is no longer busy and a frame has been drawn. It does not wait if it can be seen or is in use.
 */
export function Later(props: {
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
  const isWaiting = !isDue && phone.matches && !element.current?.contains(document.activeElement);
  if (!isWaiting) kept.current = props.children;
  useLayoutEffect(() => {
    if (isDue) return;
    const show = () => setDue(of);
    if (!isWaiting) return show();
    let timer: ReturnType<typeof setTimeout> | undefined;
    // What has queued up during the first frame, such as a tap, goes first.
    const showSoon = () => {
      timer = setTimeout(show);
    };
    // The first callback comes just before the frame, which needs this layout anyway.
    let frame = requestAnimationFrame(() => {
      if ((element.current?.getBoundingClientRect().top ?? 0) < innerHeight) show();
      else if (!isBusy) frame = requestAnimationFrame(showSoon);
    });
    for (const type of needs) addEventListener(type, show);
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
      for (const type of needs) removeEventListener(type, show);
    };
  }, [of, isBusy, isDue, isWaiting]);
  return (
    <div ref={element} class="later" aria-busy={isWaiting}>
      {kept.current}
    </div>
  );
}
