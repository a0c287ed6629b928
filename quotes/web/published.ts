/** Answers the page's requests from the files next to it. Only a published page loads this. */

import { readAge } from '../published/age.ts';
import { createPublishedApi } from '../published/fetch.ts';
import { readFile } from './prefetch.ts';

/** Has the event `change`. */
export const editions = new EventTarget();

export const publishedApi = createPublishedApi(readFile, {
  onEdition: () => editions.dispatchEvent(new Event('change')),
});

export const readCredits = () => publishedApi.reader.answer(async ({ folder }) => folder.manifest.credits);

export const readSiteAge = () => publishedApi.reader.answer((markets) => readAge(markets, new Date()));
