import { toInsurance } from '../../../../insurance/handlers/on.ts';
import type { Context } from './context.ts';

/** A released context has markets in place of the insurance half. */
export const insure = (context: Context) => ({ ...context, insurance: toInsurance(context.markets) });
