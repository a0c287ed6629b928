import type { QuoteItem } from '../../../src/plan/types.ts';

/** Whether a short year's warning about the deductible concerns a plan. An unknown deductible counts as one. */
export const hasDeductible = ({ deductible, drugDeductible = 0 }: QuoteItem): boolean =>
  deductible !== 0 || drugDeductible > 0;
