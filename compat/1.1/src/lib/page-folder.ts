import { fileURLToPath } from 'node:url';
import { testPageVariable } from '../../../../src/lib/read-page.ts';

export { testPageVariable };

/** The folder with the page's scripts and style sheet as of the last release. `readPage` returns the current ones. */
export const pageFolder =
  process.env[testPageVariable] || fileURLToPath(new URL('../../../../web/generated', import.meta.url));
