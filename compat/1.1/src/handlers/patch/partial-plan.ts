import { patchRates } from '../../../../../insurance/handlers/writes/patch-rates.ts';
import * as today from '../../../../../src/handlers/patch/partial-plan.ts';
import type { JsonObject } from '../../../../../src/lib/json/value.ts';

export * from '../../../../../src/handlers/patch/partial-plan.ts';

export const mergePartialPlan = (plan: JsonObject, parts: JsonObject): JsonObject =>
  today.mergePartialPlan(plan, parts, patchRates);
