import { createGroupQuote } from '../../../../../insurance/handlers/create-group-quote.ts';
import { createQuote } from '../../../../../insurance/handlers/create-quote.ts';
import * as drugs from '../../../../../insurance/handlers/drugs.ts';
import { findPlaces } from '../../../../../insurance/handlers/find-places.ts';
import { getFindings } from '../../../../../insurance/handlers/get-findings.ts';
import { listPositions } from '../../../../../insurance/handlers/list-positions.ts';
import * as markets from '../../../../../insurance/handlers/markets.ts';
import * as today from '../../../../../src/handlers/operations/all.ts';
import type { AllHandlers } from '../../../../../src/routes/generated/handlers.ts';
import type { Context } from '../context.ts';
import { createTransaction } from './create-transaction.ts';
import { listPlans } from './list-plans.ts';
import { patchPlan } from './patch-plan.ts';

export * from '../../../../../src/handlers/operations/all.ts';

export const handlers: AllHandlers<Context> = {
  ...today.handlers,
  ...drugs,
  ...markets,
  createQuote,
  createGroupQuote,
  listPositions,
  findPlaces,
  getFindings,
  createTransaction,
  listPlans,
  patchPlan,
};
