import { existsSync } from 'node:fs';

/** Whether quotes are installed, so that imports of `#add-on/` lead to them. */
export const hasQuotes = existsSync(new URL('../../quotes/add-on', import.meta.url));
