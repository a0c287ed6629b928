import { existsSync } from 'node:fs';

/**
 * Whether this checkout has the folder `quotes/`. It is for tests of the folder's absence, and for lists that span
 * both products, such as the contract's operations. A test of quotes belongs in their folder instead.
 */
export const hasQuotes = existsSync(new URL('../../quotes', import.meta.url));
