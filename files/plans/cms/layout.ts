import { readCmsFiles } from '#add-on/cms-files.ts';
import { ExplainedError } from '../../../src/lib/explained-error.ts';
import { sayNeedsQuotes } from '../../../src/lib/not-installed.ts';
import type { Table } from '../../sheets/table.ts';
import type { Layout } from '../layout.ts';
import { cmsReason } from '../revisions.ts';
import { nameKind, recognize } from './kinds.ts';

export const cmsFiles: Layout = {
  name: 'a CMS Public Use File',
  hasPlans: true,
  reason: cmsReason,
  matches: (table) => recognize(table) !== undefined,
  read: readCmsFiles ?? refuse,
};

function refuse(tables: readonly Table[]): never {
  const names = tables.flatMap((table) => recognize(table) ?? []).map(nameKind);
  throw new ExplainedError([...names, sayNeedsQuotes("An import of CMS's files")].join(' '));
}
