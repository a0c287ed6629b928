import { announceEdition } from '../../web/edition.ts';

let published: typeof import('./published.ts') | undefined;

/** Loads the code that answers a published site's requests from its files. */
export async function loadPublished() {
  // Even a script that is loaded would arrive only after the next frame.
  published ??= await import('./published.ts');
  published.editions.addEventListener('change', announceEdition);
  return published;
}
