import type { Entries } from '../../add-on/page-build.ts';
import { listStatesByFips } from '../../src/plan/places/counties.ts';
import { catalogs } from '../web/messages/catalog.ts';

/** A published page starts this script before the others, which must then get the same instance. */
const prefetchApart: Bun.BunPlugin = {
  name: 'prefetch-apart',
  setup({ onResolve }) {
    onResolve({ filter: /^\.\/prefetch\.ts$/ }, () => ({ path: './prefetch.js', external: true }));
  },
};

/** Reduces the county table to its states, for the prefetch script. A macro would fail in an installed package. */
const statesOnly: Bun.BunPlugin = {
  name: 'states-only',
  setup({ onLoad }) {
    const contents = `export const listStatesByFips = () => (${JSON.stringify(listStatesByFips())});`;
    onLoad({ filter: /\bcounties\.ts$/ }, () => ({ contents, loader: 'js' }));
  },
};

export const addedEntries: Entries = {
  'style.css': { path: '../quotes/web/style.css' },
  'prefetch.js': { path: '../quotes/web/prefetch.ts', plugins: [statesOnly] },
};

export const addedPlugins: readonly Bun.BunPlugin[] = [catalogs, prefetchApart];
