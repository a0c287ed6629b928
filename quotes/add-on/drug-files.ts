import type { ImportWithDrugs } from '../../add-on/drug-files.ts';
import { ExplainedError } from '../../src/lib/explained-error.ts';
import { ApiTarget } from '../cli/drugs/api-target.ts';
import { readWithDrugs } from '../cli/drugs/drug-files.ts';

export const importWithDrugs: ImportWithDrugs | undefined = (paths, options, importPlans) => {
  const openTarget = () => {
    if (options.out !== undefined)
      throw new ExplainedError('--out writes only plans. Leave out the drug files.');
    return ApiTarget.open(options);
  };
  return readWithDrugs(paths, options, openTarget, (others, target) =>
    importPlans(others, { ...options, onUnwritten: target?.assume }),
  );
};
