import type { FunctionComponent } from 'preact';
import type { Query } from '../address/query.ts';
import type { Script, ViewIn } from '../views.ts';

export type ViewComponent = FunctionComponent<{ readonly query: Query }>;

/** What a script exports. The type check fails until it has each view that `views.ts` gives it. */
export type Components<S extends Script> = Readonly<Record<ViewIn<S>, ViewComponent>>;
