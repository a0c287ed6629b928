import type { ComponentChildren } from 'preact';
import { check, type FilesState } from './session.ts';

/** A button that shows what the files would change by other rules, as long as nothing is saved. */
export function CheckAgain(props: {
  readonly state: FilesState;
  readonly with: Partial<FilesState['rules']>;
  readonly children: ComponentChildren;
}) {
  const { files, rules, doing, saved } = props.state;
  if (doing !== undefined || saved !== undefined) return null;
  return (
    <button type="button" onClick={() => check(files, { ...rules, ...props.with })}>
      {props.children}
    </button>
  );
}
