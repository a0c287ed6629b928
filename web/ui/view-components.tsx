import type { FunctionComponent } from 'preact';
import type { Query } from '../address/query.ts';
import { findView, type ViewName } from '../views.ts';
import { OnDemand } from './on-demand.tsx';

export type ViewComponent = FunctionComponent<{ readonly query: Query }>;

/** What a script exports as `components`. The type check fails until it has each of these views. */
export type Components<Name extends ViewName> = Readonly<Record<Name, ViewComponent>>;

interface Script {
  readonly components: Partial<Components<ViewName>>;
}

/** Loads a script of views, and shows the one that the address asks for. */
export function LoadedView({ load, query }: { readonly load: () => Promise<Script>; readonly query: Query }) {
  const show = ({ components }: Script) => {
    const Component = components[findView(query)];
    return Component && <Component query={query} />;
  };
  return <OnDemand load={load}>{show}</OnDemand>;
}
