/** Answers the page's requests from the files next to it. Only a published page loads this. */
import { createPublishedApi } from '../published/fetch.ts';
import { readFromHost } from '../published/folder.ts';

export const publishedApi = createPublishedApi(readFromHost(new URL('.', location.href)));
