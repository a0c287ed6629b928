import { useLayoutEffect, useState } from 'preact/hooks';

/** Returns a value that is kept outside the components, and renders again when an event announces another. */
export function useCurrent<Value>(read: () => Value, target: EventTarget, type = 'change'): Value {
  const [value, setValue] = useState(read);
  // An ordinary effect would listen a frame later. Until then, a second input would overwrite the first.
  useLayoutEffect(() => {
    const update = () => setValue(read());
    update();
    target.addEventListener(type, update);
    return () => target.removeEventListener(type, update);
  }, []);
  return value;
}
