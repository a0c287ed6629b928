import { announceEdition } from '../../web/edition.ts';
import { isPublished } from '../../web/session.ts';

let published: typeof import('./published.ts') | undefined;

export async function loadPublished() {
  // Even a script that is loaded would arrive only after the next frame.
  published ??= await import('./published.ts');
  published.editions.addEventListener('change', announceEdition);
  return published;
}

export const ownFetch = isPublished
  ? async (request: Request) => (await loadPublished()).publishedApi.fetch(request)
  : undefined;
