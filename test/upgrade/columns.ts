import { join } from 'node:path';
import type { Release } from './releases.ts';

export const columnsFolder = join(import.meta.dir, 'columns');

/** The spreadsheets in `columns/files` whose columns a release saves. A file never changes once it is recorded. */
export const catalogs = ['medical', 'dental', 'identified'] as const;
export type Sheet = (typeof catalogs)[number] | 'census';

export const toSheetPath = (sheet: Sheet): string => join(columnsFolder, 'files', `${sheet}.csv`);

/** Returns the path of the one corrections file in which a release has saved the columns of all sheets. */
export const toSavedPath = ({ columns }: Release): string => join(columnsFolder, `${columns}.json`);

/** Returns the path of the plans that a release has made of a sheet with its saved columns. */
export const toPlansPath = ({ columns }: Release, sheet: Sheet): string =>
  join(columnsFolder, `${columns}-${sheet}.ndjson`);
