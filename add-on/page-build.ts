/** What `web/build.ts` builds besides the console. */

/** Further files of the web app's build, by name. Paths are relative to `web/`. A `style.css` replaces the store's. */
export type Entries = Readonly<Record<string, { readonly path: string; readonly plugins?: Bun.BunPlugin[] }>>;

export const addedEntries: Entries = {};

/** For the scripts of the page and the worker. */
export const addedPlugins: readonly Bun.BunPlugin[] = [];
