import { ExplainedError } from '../../lib/explained-error.ts';
import type { CmsName } from './kinds.ts';
import type { PremiumFiles } from './premiums.ts';
import type { CmsFile } from './rows.ts';

const forPrices = ['Rate', 'Service Area', 'Rating Areas'] as const;
const usable: readonly CmsName[] = ['Plan Attributes', 'Benefits and Cost Sharing', ...forPrices];

/**
 * Returns the files of CMS by what they contain.
 *
 * @throws {ExplainedError} if a file is missing or too many, with what each file is
 */
export function chooseCmsFiles(files: readonly (CmsFile & { readonly cms: CmsName })[]): {
  readonly plans: CmsFile | undefined;
  readonly benefits: CmsFile | undefined;
  readonly premiums: PremiumFiles | undefined;
} {
  const find = (name: CmsName): CmsFile | undefined => files.find(({ cms }) => cms === name);
  const refuse = (problem: string): never => {
    const found = files.map(({ file, cms }) => `${file} is the ${cms} file of CMS.`);
    throw new ExplainedError([...found, problem].join(' '));
  };
  const names = files.map(({ cms }) => cms);
  if (new Set(names).size < names.length) refuse('Give one file of each kind.');
  if (names.some((name) => !usable.includes(name))) refuse(`An import takes these: ${usable.join(', ')}.`);
  const [rates, serviceAreas, ratingAreas] = forPrices.map(find);
  const hasPrices = rates !== undefined && serviceAreas !== undefined && ratingAreas !== undefined;
  if (!hasPrices && forPrices.some((name) => names.includes(name)))
    refuse(`Monthly prices need three files together: ${forPrices.join(', ')}.`);
  const [plans, benefits] = [find('Plan Attributes'), find('Benefits and Cost Sharing')];
  if (plans === undefined ? benefits !== undefined : benefits === undefined && !hasPrices)
    refuse('Plans need two files together: Plan Attributes, and Benefits and Cost Sharing.');
  return { plans, benefits, premiums: hasPrices ? { rates, serviceAreas, ratingAreas } : undefined };
}
