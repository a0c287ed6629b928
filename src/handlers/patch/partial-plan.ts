import type { JsonObject } from '../../lib/json/value.ts';
import type { PlanInput, Premium } from '../../plan/types.ts';
import { checkPlanInput } from '../../routes/generated/validators.js';
import { mergeById } from './merge-by-id.ts';

export class UnclearRates extends Error {
  /** The JSON pointer of the rates in the patch. */
  readonly pointer: string;

  constructor(problem: string, index?: number) {
    super(problem);
    this.pointer = index === undefined ? '/premiums' : `/premiums/${index}`;
  }
}

/**
 * Returns the plan's rates (the items of `premiums`) with those of a patch merged into them.
 *
 * @throws {UnclearRates} with the stored entries that conflict with the patch
 */
export type PatchRates = (plan: PlanInput, patch: readonly Premium[]) => Premium[];

/**
 * Merges a partial plan into the plan, which is changed. The caller checks the result.
 *
 * @throws {UnclearRates} like `patchRates`
 * @throws {JsonLimitError} like `mergeById`
 */
export function mergePartialPlan(
  plan: JsonObject,
  { premiums, ...parts }: JsonObject,
  patchRates: PatchRates,
): JsonObject {
  const merged = mergeById(plan, parts);
  if (premiums === undefined) return merged;
  // Only valid rates can be merged. Invalid ones replace the stored rates, so that the caller's validation reports
  // them.
  const stated = { ...merged, premiums };
  const invalid = [stated, merged].find((each) => checkPlanInput(each).length > 0);
  if (invalid !== undefined) return invalid;
  // `checkPlanInput` has accepted both, and rates are JSON.
  const [stored, patch] = [merged, stated] as unknown as [PlanInput, Required<PlanInput>];
  return { ...merged, premiums: patchRates(stored, patch.premiums) as JsonObject[] };
}
