/** The first script of a published page, and a small one. It begins to download the plans that a link will show. */
import { listStatesByFips } from '../../src/plan/places/counties.ts';
import { readFromHost } from '../published/host.ts';
import { prefetch } from '../published/prefetch.ts';

const link = new URLSearchParams(location.hash.slice(1));
/** Only the finder surely needs a county's plans, and other views must not tell the host a county. */
const read = (name: string, form: RegExp) =>
  link.get('view') ? undefined : link.get(name)?.match(form)?.[0];

export const { readFile } = prefetch(readFromHost(new URL('.', location.href)), {
  contents: document.querySelector<HTMLElement>('link[data-contents]')?.dataset['contents'],
  zipCode: read('zipCode', /^\d{5}$/),
  county: read('county', /^\d{5}$/),
  planYear: Number(read('planYear', /^\d{4}$/)) || undefined,
  states: listStatesByFips(),
});
