import type { Layout } from '../../files/plans/layout.ts';
import { readFiles } from '../plan-files/cms/layout.ts';

export const readCmsFiles: Layout['read'] | undefined = readFiles;
