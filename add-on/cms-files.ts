import type { Layout } from '../files/plans/layout.ts';

/** Reads the CMS Public Use Files and landscape files. Without it, the store recognizes and refuses them. */
export const readCmsFiles: Layout['read'] | undefined = undefined;
