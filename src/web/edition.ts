/** Counts the times that a published page has moved on to newer plans. */
import { useLayoutEffect, useState } from 'preact/hooks';

const changed = 'edition-changed';
let edition = 0;

export const readEdition = (): number => edition;

export function announceEdition(): void {
  edition++;
  dispatchEvent(new Event(changed));
}

export function useEdition(): number {
  const [shown, setShown] = useState(edition);
  useLayoutEffect(() => {
    const update = () => setShown(edition);
    update();
    addEventListener(changed, update);
    return () => removeEventListener(changed, update);
  }, []);
  return shown;
}
