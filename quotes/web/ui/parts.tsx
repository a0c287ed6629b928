import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';

/** Keeps its previous content while new content loads, so that a change renders a long list only once. */
export function FrozenWhileBusy(props: { readonly isBusy: boolean; readonly children: ComponentChildren }) {
  const kept = useRef(props.children);
  if (!props.isBusy) kept.current = props.children;
  return <>{kept.current}</>;
}

/** Warnings that go above the figures that they are about. */
export function Banners({ of: texts }: { readonly of: readonly string[] }) {
  return (
    <>
      {texts.map((text) => (
        <p key={text} class="note banner">
          {text}
        </p>
      ))}
    </>
  );
}
