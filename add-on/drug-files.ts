import type { ImportOptions } from '../cli/import/options.ts';

/**
 * Runs an import that has drug lists or RxTerms, and leaves its other files to `importPlans`. Returns the exit code.
 * Only the command does so, and not the web app.
 */
export type ImportWithDrugs = (
  paths: readonly string[],
  options: ImportOptions,
  importPlans: (paths: readonly string[], options: ImportOptions) => Promise<number>,
) => Promise<number>;

export const importWithDrugs: ImportWithDrugs | undefined = undefined;
