import type { ComponentChildren } from 'preact';
import { useLoaded } from '../api.ts';
import { t } from '../language.ts';
import { Loaded } from './parts.tsx';

export const loadScript = <Script,>(load: () => Promise<Script>): Promise<Script> =>
  load().catch(() => {
    // After an upgrade, the server no longer has the script that this page asks for.
    throw new Error(t('This view could not be loaded. Check your connection, and reload the page.'));
  });

/** Shows a part of the page whose script is not in the first download. */
export function OnDemand<Script>(props: {
  readonly load: () => Promise<Script>;
  readonly children: (script: Script) => ComponentChildren;
}) {
  return <Loaded of={useLoaded(() => loadScript(props.load), '')}>{props.children}</Loaded>;
}
